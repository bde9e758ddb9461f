package dev.troupe.replication.repair;

/** When a read repairs the stale replicas that it finds: {@code troupe.store.read-repair}. */
public enum ReadRepair {
  /** Never. */
  OFF,
  /** In parallel with the reply to the client. */
  BACKGROUND,
  /**
   * Before the reply. The result of a quorum read is then persisted on a quorum, so no later quorum
   * read returns an older one.
   */
  BLOCKING
}
