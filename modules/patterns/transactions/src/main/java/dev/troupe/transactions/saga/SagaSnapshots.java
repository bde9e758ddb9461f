package dev.troupe.transactions.saga;

import dev.troupe.core.Wire;
import dev.troupe.transactions.passivation.Pages;
import dev.troupe.transactions.passivation.RowState;
import java.util.List;

/**
 * The snapshots of a shard besides {@link SagaSnapshot}. They are stored under this class's name.
 */
final class SagaSnapshots {
  private SagaSnapshots() {}

  /** Commit 8d105fb8 cannot read this, and so cannot miss the passivated sagas. */
  record WithPages(SagaSnapshot resident, Pages.Rewritten pages) implements Wire {}

  /**
   * A build without rows cannot read this, and so cannot miss them.
   *
   * @param recent see {@link SagaFormat#summaries}
   */
  record RowSnapshot(WithPages rest, RowState rows, byte[] recent, List<Long> epochs)
      implements Wire {}

  static Wire of(SagaState state) {
    SagaTable table = state.table();
    var rest = new WithPages(state.snapshot(), table.pages().snapshot());
    if (table.rows().inUse()) {
      return new RowSnapshot(
          rest, table.rows(), SagaFormat.bytes(table.recent().all()), table.recent().epochs());
    }
    return table.pages().size() == 0 ? rest.resident() : rest;
  }

  static SagaState restore(Wire snapshot, SagaState empty) {
    return switch (snapshot) {
      case RowSnapshot it -> {
        empty.table().restore(it.rows(), SagaFormat.summaries(it.recent()), it.epochs());
        yield restore(it.rest(), empty);
      }
      case WithPages it -> empty.restore(it.resident()).apply(it.pages());
      default -> empty.restore((SagaSnapshot) snapshot);
    };
  }
}
