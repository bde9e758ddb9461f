package dev.troupe.transactions.saga;

import dev.troupe.core.Wire;
import dev.troupe.transactions.passivation.Pages;

/**
 * The snapshots of a shard besides {@link SagaSnapshot}. They are stored under this class's name.
 */
final class SagaSnapshots {
  private SagaSnapshots() {}

  /** Commit 8d105fb8 cannot read this, and so cannot miss the passivated sagas. */
  record WithPages(SagaSnapshot resident, Pages.Rewritten pages) implements Wire {}
}
