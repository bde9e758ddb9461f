package dev.troupe.transactions.saga;

import dev.troupe.core.Wire;
import dev.troupe.transactions.passivation.Pages;
import java.util.Optional;
import org.apache.pekko.persistence.typed.SnapshotAdapter;

/** Converts between a shard's state and its snapshot. */
record SagaSnapshots(
    SagaSettings settings, Definitions definitions, String client, Optional<SagaHost> host)
    implements SnapshotAdapter<SagaState> {

  /** Commit 8d105fb8 cannot read this, and so cannot miss the passivated sagas. */
  record WithPages(SagaSnapshot resident, Pages.Rewritten pages) implements Wire {}

  SagaState empty() {
    return new SagaState(settings, definitions, client, host);
  }

  @Override
  public Object toJournal(SagaState state) {
    Pages pages = state.table().pages();
    return pages.size() == 0 ? state.snapshot() : new WithPages(state.snapshot(), pages.snapshot());
  }

  @Override
  public SagaState fromJournal(Object snapshot) {
    return snapshot instanceof WithPages it
        ? empty().restore(it.resident()).apply(it.pages())
        : empty().restore((SagaSnapshot) snapshot);
  }
}
