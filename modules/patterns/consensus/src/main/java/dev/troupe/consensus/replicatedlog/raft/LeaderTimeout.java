package dev.troupe.consensus.replicatedlog.raft;

import com.typesafe.config.Config;
import dev.troupe.consensus.replicatedlog.ReplicatedLogSettings.Timing;
import dev.troupe.core.settings.Keys;
import java.time.Duration;
import java.util.List;
import org.apiguardian.api.API;

/** Reads {@code leader-timeout}. No lease relies on it, so members may differ in it. */
@API(status = API.Status.INTERNAL)
public final class LeaderTimeout {

  private static final Duration USUAL = Duration.ofMillis(1500);
  private static final List<Duration> DEFAULT_ELECTION_TIMEOUTS =
      List.of(Duration.ofMillis(400), Duration.ofMillis(800));

  private LeaderTimeout() {}

  /** Returns by how much a group's leader may exceed the election timeout. */
  public static Duration grace(Config config, String group, Timing timing) {
    String own = "troupe.replicated-log.groups." + group + ".leader-timeout";
    String key = config.hasPath(own) ? own : "troupe.replicated-log.leader-timeout";
    Duration timeout = new Keys(config).duration(key, Duration.ZERO);
    // An application that has chosen its election timeouts has chosen its failover time.
    boolean isTuned =
        !List.of(timing.shortest(), timing.longest()).equals(DEFAULT_ELECTION_TIMEOUTS);
    Duration grace = timeout.minus(timing.shortest());
    return grace.isNegative() || (isTuned && timeout.equals(USUAL)) ? Duration.ZERO : grace;
  }
}
