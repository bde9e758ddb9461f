package com.example.market;

import java.util.List;

/** The market's {@code application.conf}. Without features, every setting has its default. */
final class Settings {
  static final int SMALL_POOL_BYTES = 1 << 20;

  /** A job of this size is too large for a row, so 20 of them fill the small pool. */
  static final int LARGE_JOB_BYTES = SMALL_POOL_BYTES / 20;

  private Settings() {}

  static String of(Run run) {
    var settings = new StringBuilder("include required(classpath(\"troupe.conf\"))\n");
    settings.append("troupe.voters = %1$s\ntroupe.store.nodes = %1$s\n".formatted(Run.VOTERS));
    if (run.has(Feature.FAST_FAILOVER)) {
      settings.append("include required(classpath(\"troupe-failover.conf\"))\n");
    }
    if (run.has(Feature.SLOW_FAILOVER)) {
      settings.append("include required(classpath(\"troupe-failover-slow.conf\"))\n");
    }
    if (run.has(Feature.PEKKO_OPTIONS)) {
      settings.append(PekkoOptions.choose(run.swarm));
    }
    if (run.has(Feature.FULL_QUEUE)) {
      settings.append("troupe.coordination.max-bytes = %d\n".formatted(SMALL_POOL_BYTES));
    }
    if (Backlog.isIn(run)) {
      settings.append("troupe.coordination.max-bytes = %d\n".formatted(Backlog.POOL_BYTES));
    }
    if (run.has(Feature.LOW_LIMITS) || run.has(Feature.AGING)) {
      settings.append(
          """
          troupe.replicated-log { snapshot-every-entries = 30, trailing-entries = 10 }
          troupe.cluster-journal.snapshot-every = 64KiB
          troupe.saga.snapshot-every = 20
          troupe.store.snapshot-every = 20
          troupe.outbox { snapshot-every = 20, max-waiting = 500 }
          """);
    }
    if (run.has(Feature.LOW_LIMITS)
        && (run.has(Feature.APPROVALS) || run.has(Feature.FLOW_VERSIONS))) {
      settings.append(
          "troupe.saga { shards = 3, max-resident-sagas = 2, max-resident-keys = 2 }\n");
    }
    if (run.has(Feature.AGING)) {
      settings.append(
          """
          troupe.saga { max-finished = 2, finished-ttl = 20s, sessions { window = 20s, max-retry-duration = 20s } }
          troupe.coordination.history = 10
          # The journal has its own default of 400, which one period of a single area does not fill.
          troupe.replicated-log.groups.cluster-journal-0.trailing-entries = 100
          troupe.replicated-log { responses-per-session = 16, idempotency-window = 20s }
          troupe.journal { segment-size = 256KiB, checkpoint-interval = 128KiB }
          """);
    }
    return settings.toString();
  }

  /** The simulation has already resolved the journal's reference to the voters. */
  static String voters(List<String> names) {
    return "troupe.voters = %1$s, troupe.cluster-journal.nodes = %1$s".formatted(names);
  }
}
