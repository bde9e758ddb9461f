package dev.troupe.scenarios.heartbeat;

import dev.troupe.node.Roles;
import dev.troupe.scenarios.heartbeat.checkers.AllHealthyInTheEnd;
import dev.troupe.scenarios.heartbeat.checkers.EvictionsAreCapped;
import dev.troupe.scenarios.heartbeat.checkers.NoFlapping;
import dev.troupe.scenarios.heartbeat.checkers.NobodyFailedNeedlessly;
import dev.troupe.scenarios.heartbeat.checkers.NobodySuspectedNeedlessly;
import dev.troupe.scenarios.heartbeat.checkers.TheDeadAreFound;
import dev.troupe.scenarios.stage.Job;
import java.time.Duration;

/** The workload of nodes that monitor each other. */
public final class Watching {

  /**
   * Five JVMs that start on two cores delay each other's heartbeats. The phi detector adapts to
   * that, and then suspects later than its documented bound.
   */
  private static final Duration SHARED_MACHINE = Duration.ofSeconds(2);

  private Watching() {}

  /** Every node monitors all others. Pekko's own detector removes none of them. */
  public static Job job() {
    var naive = Roles.standard().withDetector(FixedTimeOut::new);
    String difference = "a node that is silent for 2 s is declared failed";
    return new Job("watching", WatchingClients::of)
        .fewest(2)
        .hosting("watcher")
        .keepingMembers()
        .nodeSetting("troupe.heartbeat.nodes", nodes -> nodes)
        .slack(SHARED_MACHINE)
        .twin("heartbeat", difference, naive)
        .twin("phi", difference, naive)
        .checkedBy(
            new NobodyFailedNeedlessly(),
            new NobodySuspectedNeedlessly(),
            new TheDeadAreFound(),
            new EvictionsAreCapped(),
            new NoFlapping(),
            new AllHealthyInTheEnd())
        .reached("node-paused", run -> new RunStatistics(run).longPauses())
        .reached("node-isolated", run -> new RunStatistics(run).isolations())
        .reached("cascade-halted", run -> run.later("cascade-halted"))
        .reached("death-found", run -> new RunStatistics(run).deathsFound())
        .reached("latency-ramped", run -> new RunStatistics(run).ramps())
        .tracePoints("level-changed", "own-pause", "cascade-halted", "peer-reborn")
        .figures(run -> new RunStatistics(run).figures());
  }
}
