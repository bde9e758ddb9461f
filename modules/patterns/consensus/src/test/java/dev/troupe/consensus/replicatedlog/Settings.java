package dev.troupe.consensus.replicatedlog;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;

/** The default settings with overrides. */
public final class Settings {

  private static final Config DEFAULTS = ConfigFactory.load();

  private Settings() {}

  public static ReplicatedLogSettings of(String overrides) {
    return ReplicatedLogSettings.from(
        ConfigFactory.parseString("troupe.replicated-log { " + overrides + " }")
            .withFallback(DEFAULTS),
        "test");
  }

  /** Everything happens early: snapshots, refusals, full pipelines. */
  public static ReplicatedLogSettings small(String overrides) {
    return of(
        """
        voters = [n1, n2, n3], heartbeat-interval = 50ms, min-election-timeout = 200ms
        max-election-timeout = 400ms, lease = 150ms, resend-after = 100ms, timeout = 1s
        batch-entries = 3, pipeline-depth = 3, max-waiting-entries = 30
        snapshot-every-entries = 12, trailing-entries = 4, snapshot-chunk-bytes = 100
        max-sessions = 8, responses-per-session = 8
        """
            + overrides);
  }
}
