package dev.troupe.clusterjournal.failover;

import static java.util.concurrent.CompletableFuture.completedStage;

import dev.troupe.clusterjournal.protocol.ClusterJournalSettings;
import dev.troupe.consensus.replicatedlog.ReplicatedLog;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Command;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Follower;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.GetStatus;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Reply;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Status;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.TransferLeadership;
import dev.troupe.core.ask.Asks;
import dev.troupe.core.node.NodeContext;
import dev.troupe.core.node.NodeId;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.Done;
import org.apache.pekko.actor.CoordinatedShutdown;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;

/**
 * Transfers the leadership of this node's groups in a coordinated shutdown, so that no election
 * timeout passes without a leader. If a transfer fails, the group elects a leader as after a crash.
 */
final class LeadershipHandoff {

  /** Of each of two requests, which together must fit into a shutdown phase of 5 s. */
  private static final Duration TIMEOUT = Duration.ofSeconds(2);

  private LeadershipHandoff() {}

  /** Runs twice, because a node that shuts down at the same time may hand a group to this one. */
  static void install(ActorSystem<?> system, NodeContext node, int group) {
    var asks = Asks.get(system);
    var phases =
        List.of(
            CoordinatedShutdown.PhaseBeforeClusterShutdown(),
            CoordinatedShutdown.PhaseClusterExiting());
    String name = ClusterJournalSettings.group(group);
    var members = node.discovery().peers(ReplicatedLog.key(name));
    for (String phase : phases) {
      CoordinatedShutdown.get(system)
          .addTask(
              phase,
              "transfer-leadership-of-" + name,
              () ->
                  members
                      .find(node.id())
                      .map(member -> transfer(asks, member))
                      .orElse(completedStage(null))
                      .handle((reply, failure) -> Done.getInstance()));
    }
  }

  private static CompletionStage<Reply> transfer(Asks asks, ActorRef<Command> member) {
    return asks.<Command, Reply>ask(member, replyTo -> new GetStatus(0, replyTo), TIMEOUT)
        .thenCompose(
            status ->
                successor((Status) status)
                    .map(
                        to ->
                            asks.<Command, Reply>ask(
                                member, replyTo -> new TransferLeadership(0, to, replyTo), TIMEOUT))
                    .orElse(completedStage(status)));
  }

  /** Returns the responding voter that lags least. Only a leader has followers. */
  private static Optional<NodeId> successor(Status status) {
    return status.followers().stream()
        .filter(it -> it.roundTrip().isPresent() && status.members().voters().contains(it.node()))
        .filter(it -> status.missing().stream().noneMatch(no -> no.node().equals(it.node())))
        .min(Comparator.comparingLong(Follower::lag))
        .map(Follower::node);
  }
}
