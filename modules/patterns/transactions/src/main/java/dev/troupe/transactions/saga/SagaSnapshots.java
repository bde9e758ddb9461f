package dev.troupe.transactions.saga;

import dev.troupe.core.Wire;
import dev.troupe.transactions.passivation.Pages;
import dev.troupe.transactions.passivation.RowState;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The snapshots of a shard besides {@link SagaSnapshot}. They are stored under this class's name.
 */
final class SagaSnapshots {
  private SagaSnapshots() {}

  /**
   * Version 0.3 cannot read this, and so cannot miss the passivated sagas.
   *
   * @param versions see {@link VersionCounts#snapshot}; version 0.4 ignores and omits it
   */
  record WithPages(SagaSnapshot resident, Pages.Rewritten pages, SortedMap<Integer, Long> versions)
      implements Wire {
    WithPages {
      versions = versions == null ? new TreeMap<>() : versions;
    }
  }

  /**
   * A build without rows cannot read this, and so cannot miss them.
   *
   * @param recent see {@link SagaFormat#summaries}
   */
  record RowSnapshot(WithPages rest, RowState rows, byte[] recent, List<Long> epochs)
      implements Wire {}

  static Wire of(SagaState state) {
    SagaTable table = state.table();
    var rest =
        new WithPages(state.snapshot(), table.pages().snapshot(), table.versions().snapshot());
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
      case WithPages it -> {
        SagaState state = empty.restore(it.resident()).apply(it.pages());
        state.table().versions().restore(it.versions(), state.table().stored());
        yield state;
      }
      default -> empty.restore((SagaSnapshot) snapshot);
    };
  }
}
