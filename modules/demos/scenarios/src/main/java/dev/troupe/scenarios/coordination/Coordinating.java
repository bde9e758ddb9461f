package dev.troupe.scenarios.coordination;

import dev.troupe.checkers.history.Operation.Type;
import dev.troupe.coordination.Coordination;
import dev.troupe.core.node.NodeContext;
import dev.troupe.harness.run.Clients;
import dev.troupe.harness.script.Workload.Setting;
import dev.troupe.node.CoordinationRole;
import dev.troupe.node.Roles;
import dev.troupe.scenarios.coordination.DefectiveCoordination.Lack;
import dev.troupe.scenarios.coordination.checkers.EachJobDone;
import dev.troupe.scenarios.coordination.checkers.EveryChangeOnce;
import dev.troupe.scenarios.coordination.checkers.NoUpdateLost;
import dev.troupe.scenarios.coordination.checkers.OneLeaderAtATime;
import dev.troupe.scenarios.coordination.checkers.TheLockGoesOn;
import dev.troupe.scenarios.coordination.checkers.TokensRise;
import dev.troupe.scenarios.coordination.checkers.WithinTheLimit;
import dev.troupe.scenarios.raft.checkers.LinearizableClients;
import dev.troupe.scenarios.stage.ClientContext;
import dev.troupe.scenarios.stage.FixedRateClients;
import dev.troupe.scenarios.stage.Job;
import dev.troupe.scenarios.stage.Listener;
import java.util.Map;
import java.util.function.Function;

/** The workloads of this package. */
public final class Coordinating {

  /** The TTL of the clients' leases; default 3s. */
  static final String LEASE = "lease";

  /** One in this many clients crashes while it holds a lock or a job; default 10. */
  static final String DEATHS = "crash-one-in";

  /** The cluster's rate limit per second; default 20. */
  static final String LIMIT = "limit";

  private static final String LOG = "troupe.replicated-log.";

  private Coordinating() {}

  /** Clients compete for one lock. */
  public static Job locking() {
    return job("locking", LockingClients::new)
        .settings(Map.of(LEASE, Setting.DURATION, DEATHS, Setting.COUNT))
        .twin("lease", "a lock never expires", lacking(Defects.EXPIRY))
        .twin("lock", "a release does not check who holds the lock", lacking(Defects.OWNER))
        .twin(
            "time",
            "leases expire by the wall clock",
            roles(node -> Defects.monotonicTime(node.wall())))
        .checkedBy(
            new LinearizableClients("mutex", "acquire", "release"),
            new TokensRise(),
            new TheLockGoesOn())
        .reached("holder-died", run -> run.calls("release", Type.UNKNOWN))
        .figures(run -> Map.of("acquired", run.calls("acquire", Type.OK)));
  }

  /** Clients increment one counter. */
  public static Job counting() {
    return job("counting", CountingClients::new)
        .twin("cas", "writes are unconditional", lacking(Defects.CONDITION))
        .checkedBy(new NoUpdateLost())
        .reached("update-refused", run -> run.calls("add", Type.FAIL))
        .figures(run -> Map.of("added", run.calls("add", Type.OK)));
  }

  /** Clients watch all changes. */
  public static Job following() {
    return job("following", FollowingClients::new)
        .twin(
            "config", "a watch reports only the latest value of each key", lacking(Defects.HISTORY))
        .checkedBy(new EveryChangeOnce())
        .figures(run -> Map.of("written", run.calls("write", Type.OK)));
  }

  /** Clients enqueue jobs, and workers process them. */
  public static Job working() {
    return job("working", WorkingClients::new)
        .settings(Map.of(DEATHS, Setting.COUNT))
        .twin("jobs", "a job is deleted when a worker takes it", lacking(Defects.VISIBILITY))
        .checkedBy(new EachJobDone())
        .figures(run -> Map.of("done", run.calls("complete", Type.OK)));
  }

  /** Clients exceed a rate limit. */
  public static Job limiting() {
    return job("limiting", LimitingClients::new)
        .settings(Map.of(LIMIT, Setting.COUNT))
        .twin("ratelimit", "each node has the whole limit", lacking(Defects.SHARES))
        .checkedBy(new WithinTheLimit())
        .reached("request-refused", run -> run.calls("permit", Type.FAIL))
        .figures(run -> Map.of("let-through", run.calls("permit", Type.OK)));
  }

  /** An application elects its own leader. */
  public static Job leading() {
    return job("leading", context -> new Listener(context, "signed", "since"))
        .running(Roles.standard().starting("boss", LeaderApplication::elected))
        .twin(
            "registry",
            "each node follows the first node that appears alive",
            Roles.standard().with("boss", LeaderApplication::firstAlive))
        .hosting("coordination", "boss")
        .checkedBy(new OneLeaderAtATime())
        .figures(run -> Map.of("signed", run.history().calls("signed").size()));
  }

  private static Job job(String name, Function<ClientContext, Clients> clients) {
    return new Job(name, clients)
        .settings(FixedRateClients.SETTINGS)
        .group(Coordination.GROUP)
        .hosting("coordination")
        .keepingMembers()
        .nodeSetting("troupe.heartbeat.nodes", nodes -> nodes)
        .nodeSetting(LOG + "groups.coordination.voters", nodes -> nodes)
        .nodeSetting(LOG + "snapshot-every-entries", 100)
        .nodeSetting("troupe.coordination.timeout", "1500ms")
        .nodeSetting("troupe.coordination.lease-ttl", "3s")
        .reached("node-crashed", run -> run.later("crashed"))
        .reached("second-generation-elected", run -> run.later("leader-elected"))
        .tracePoints("leader-elected", "candidate", "stepped-down");
  }

  private static Roles lacking(Defects lack) {
    return roles(node -> lack);
  }

  /**
   * @param defect creates a twin's defect for one node
   */
  private static Roles roles(Function<NodeContext, Lack> defect) {
    var role =
        new CoordinationRole(
            (node, settings) -> DefectiveCoordination.group(settings, defect.apply(node)));
    return Roles.standard().with("coordination", role);
  }
}
