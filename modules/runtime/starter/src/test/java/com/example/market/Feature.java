package com.example.market;

/** What a seed can enable, besides the standard stages and faults. */
enum Feature {
  // Stages, in order.
  CALM(1),
  DOWNSTREAM_OUTAGE(0.2),
  POISON_ITEMS(0.2),
  DEPLOYS(0.2),
  /** Two deploys, which lie 29 and 31 days ahead. That ends every retention, so it runs alone. */
  MONTH_OF_DEPLOYS(0),
  FULL_QUEUE(0.05),
  MAINTENANCE(0.15),
  ENVIRONMENT_FAULTS(0.3),
  REPLACED_VOTER(0.05),
  MORE_GROUPS(0.05),
  DAMAGED_LOG(0.05),
  LOST_QUORUM(0.1),
  RESTORE(0.15),
  /** Shortens every retention, which is unsafe with faults. So it runs alone. */
  AGING(0),
  /** All links fail, and return at different times. No node may exit, so it runs alone. */
  UNEVEN_REPAIR(0),
  /** Bursts of sagas that call a slow provider. No other part, and no other stage, runs. */
  PAYMENTS(0),
  /** Months of deploys of {@link ShopFlows}. No other part, and no other stage, runs. */
  FLOW_VERSIONS(0),

  // The application and its settings.
  FAST_FAILOVER(0.3),
  SLOW_FAILOVER(0),
  /** The seed chooses among {@link PekkoOptions}. */
  PEKKO_OPTIONS(0),
  ONLY_ENTITIES(0),
  APPROVALS(0.3),
  /** Any exit of a node fails the run. */
  NO_EXITS(0),
  /** Lowers the thresholds for snapshots and backlogs, which production reaches within days. */
  LOW_LIMITS(0.5),
  /** Only the voters start sagas, outboxes and views. */
  THIN_CLIENT(0.15),
  /** Each node starts 120 persistent actors at once. */
  ACTORS_AT_STARTUP(0.15),
  /** The state machine has a set whose order matters. */
  ORDERED_SET(0.5),
  /** The outbox and the view have several workers, whose number each release changes. */
  WORKERS(0.5),

  /** Only the entities, the jobs and {@link Shipments} run, and an outage is longer. */
  SHIPMENTS(0),

  // The changes in releases 2 and 3.
  FIXED_BUG(0.5),
  ADDED_STATE_FIELD(0.5),
  ADDED_AND_REMOVED_DATA_FIELD(0.5),
  RENAMED_FIELD(0.5),
  NEW_ENUM_CONSTANT(0.5),
  NEW_COMMAND(0.5),
  NEW_LEADER_JOB(0.5),
  NEW_JOB_QUEUE(0.5),
  NEW_SAGA_VERSION(0.5),
  NEW_VIEW_VERSION(0.5),

  // Variants of the stages.
  /** A node loses power while two releases run. */
  CRASH_DURING_DEPLOY(0.3),
  /** An operator waits for the journal's status after each node, instead of for its readiness. */
  MANUAL_ROLLOUT(0.5),
  /**
   * Release 2 fills a new field of the state and is rolled back. Release 4 adds another instead.
   */
  REVERTED_RELEASE(0),
  /**
   * Only the entities and {@link Settlements} run, since a schedule would tick through the days.
   */
  RETRY_AFTER_TEN_DAYS(0),
  /** Otherwise the traffic pauses for a backup. */
  BACKUP_UNDER_LOAD(0.7),
  /** A restore then uses the folder of increments, and not a single file. */
  CONTINUOUS_BACKUP(0.5),
  RESTORE_TO_A_TIME(0.5),
  CRASH_DURING_RESTORE(0.3),
  /** One node, or all, lose power in the middle of the downstream outage. */
  CRASH_DURING_OUTAGE(0),
  /** Its millions of heartbeats take too long for a sweep, so it runs only by name. */
  DAY_LONG_OUTAGE(0),
  /** The account with the poison event gets a thousand more. */
  BUSY_POISONED_KEY(0.3),

  // Variants of the payments.
  /** Three requests take up to five minutes. Otherwise none takes over one. */
  MINUTES_OF_LATENCY(0),
  /** Enough orders at once to reach the default limit of open calls. */
  LARGE_BURST(0),
  CHOSEN_CONCURRENCY(0),
  /** A blocking call disconnects at its timeout. Otherwise it ignores the interrupt. */
  INTERRUPTIBLE_CLIENT(0),
  PLANNED_RESTART(0),
  PLANNED_SCALING(0),
  KILLED_NODE(0),
  PARTITIONED_NODE(0),
  PROVIDER_ERRORS(0),

  // The operator's mistakes. A seed has at most one.
  MISTAKE_RESTORES_INTO_LIVE_JOURNAL(0.3),
  MISTAKE_ROLLS_BACK_GROUPS(0.3),
  MISTAKE_EMPTIES_ONE_FOLDER(0.3),
  MISTAKE_OMITS_RESIZE(0.3),
  MISTAKE_RESTORES_ONLY_ON_VOTERS(0.3);

  /** The fraction of the seeds that enable it. */
  final double probability;

  Feature(double probability) {
    this.probability = probability;
  }

  boolean isMistake() {
    return name().startsWith("MISTAKE_");
  }
}
