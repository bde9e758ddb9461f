package dev.troupe.scenarios.raft;

import dev.troupe.harness.script.Workload.Setting;
import dev.troupe.node.registers.Registers;
import dev.troupe.scenarios.raft.checkers.LinearizableClients;
import dev.troupe.scenarios.raft.checkers.MembersAgree;
import dev.troupe.scenarios.raft.checkers.WritesGoOn;
import dev.troupe.scenarios.stage.FixedRateClients;
import dev.troupe.scenarios.stage.Job;
import java.time.Duration;
import java.util.Map;

/** The workload of registers that are replicated by a Raft group. */
public final class Registering {

  static final String KEYS = "keys";
  static final String NODES = "nodes";
  static final String UNTIL = "until";

  private static final String LOG = "troupe.replicated-log.";

  /** The extra latency to tolerate when five JVMs share two cores. */
  private static final Duration SHARED = Duration.ofMillis(600);

  private Registering() {}

  /**
   * {@code keys} (default 3) is the number of shared keys, {@code nodes} lists the nodes that
   * clients call (default all), and after {@code until} (default never) clients only read.
   */
  public static Job job() {
    return Twins.of(new Job("registering", RegisteringClients::new))
        .settings(FixedRateClients.SETTINGS)
        .settings(Map.of(KEYS, Setting.COUNT, NODES, Setting.NUMBERS, UNTIL, Setting.DURATION))
        .group(Registers.GROUP)
        .hosting("registers")
        .keepingMembers()
        .slack(SHARED)
        .nodeSetting("troupe.heartbeat.nodes", nodes -> nodes)
        .nodeSetting(LOG + "groups.registers.voters", nodes -> nodes)
        // Default timeouts, but frequent snapshots, so that a run has many.
        .nodeSetting(LOG + "timeout", "2s")
        .nodeSetting(LOG + "snapshot-every-entries", 40)
        .nodeSetting(LOG + "trailing-entries", 10)
        .nodeSetting("troupe.registers.timeout", "1500ms")
        .checkedBy(LinearizableClients.ofRegisters(), new MembersAgree(), new WritesGoOn())
        .reached("node-crashed", run -> run.later("crashed"))
        .reached("leader-crashed", run -> new RunStatistics(run).leaderCrashes())
        .reached("second-generation-elected", run -> run.later("leader-elected"))
        .reached("log-compacted", run -> run.later("log-compacted"))
        .reached("snapshot-installed", run -> run.later("snapshot-installed"))
        .reached("entries-replaced", run -> run.later("truncated"))
        .reached("write-not-done", run -> new RunStatistics(run).notDone())
        .tracePoints(
            "log-compacted",
            "snapshot-sent",
            "snapshot-installed",
            "truncated",
            "leader-elected",
            "candidate",
            "stepped-down")
        .figures(run -> new RunStatistics(run).figures());
  }
}
