package dev.troupe.scenarios.election;

import static dev.troupe.node.mailing.Mailing.GROUP;

import dev.troupe.consensus.replicatedlog.ReplicatedLog;
import dev.troupe.consensus.replicatedlog.ReplicatedLogSettings;
import dev.troupe.core.node.NodeContext;
import dev.troupe.demos.mailing.MailerRole;
import dev.troupe.harness.recording.Recording;
import dev.troupe.node.Roles;
import dev.troupe.scenarios.election.checkers.EachMailedOnce;
import dev.troupe.scenarios.raft.ReachableMajority;
import dev.troupe.scenarios.stage.Job;
import dev.troupe.scenarios.stage.Listener;
import java.util.LinkedHashMap;
import java.util.Map;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/** The workload in which the nodes elect the one that sends a mailing. */
public final class Mailing {

  private static final String LOG = "troupe.replicated-log.";

  private Mailing() {}

  public static Job job() {
    return new Job("mailing", context -> new Listener(context, "mailed", "customer"))
        .group(GROUP)
        .hosting("mailer")
        .keepingMembers()
        .nodeSetting("troupe.heartbeat.nodes", nodes -> nodes)
        .nodeSetting(LOG + "groups.mailing.voters", nodes -> nodes)
        // Long enough to avoid needless elections when the nodes share a machine.
        .nodeSetting(LOG + "heartbeat-interval", "200ms")
        .nodeSetting(LOG + "min-election-timeout", "600ms")
        .nodeSetting(LOG + "max-election-timeout", "1200ms")
        .nodeSetting(LOG + "lease", "500ms")
        .twin(
            "election",
            "a majority of the reachable nodes elects a leader",
            Roles.standard().with("mailer", new MailerRole(Mailing::selfMadeBoss)))
        .checkedBy(new EachMailedOnce())
        .reached("node-crashed", run -> run.later("crashed"))
        .reached("second-generation-elected", run -> run.later("leader-elected"))
        .tracePoints("mailed", "leader-elected", "candidate", "stepped-down")
        .figures(Mailing::figures);
  }

  /** Elects by a majority of the nodes that appear alive. */
  private static Behavior<ReplicatedLog.Command> selfMadeBoss(
      NodeContext node, ReplicatedLogSettings settings) {
    return Behaviors.setup(
        context ->
            MailerRole.raftMember(node, settings.withQuorum(ReachableMajority.of(node, context))));
  }

  private static Map<String, Number> figures(Recording run) {
    var figures = new LinkedHashMap<String, Number>();
    figures.put("mailed", run.history().calls("mailed").size());
    figures.put("leaders-elected", run.later("leader-elected"));
    return figures;
  }
}
