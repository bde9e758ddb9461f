package dev.troupe.transactions.saga;

import java.util.Optional;
import org.apache.pekko.persistence.typed.SnapshotAdapter;

/** Converts between a shard's state and its snapshot. */
record SagaSnapshots(
    SagaSettings settings, Definitions definitions, String client, Optional<SagaHost> host)
    implements SnapshotAdapter<SagaState> {

  SagaState empty() {
    return new SagaState(settings, definitions, client, host);
  }

  @Override
  public Object toJournal(SagaState state) {
    return state.snapshot();
  }

  @Override
  public SagaState fromJournal(Object snapshot) {
    return empty().restore((SagaSnapshot) snapshot);
  }
}
