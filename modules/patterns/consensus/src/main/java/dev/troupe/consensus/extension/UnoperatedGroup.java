package dev.troupe.consensus.extension;

import static java.util.concurrent.CompletableFuture.completedStage;

import dev.troupe.consensus.replicatedlog.ReplicatedLog;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Command;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.GetStatus;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Reply;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Status;
import dev.troupe.core.ask.Asks;
import dev.troupe.core.extension.ReplicatedParts;
import dev.troupe.core.extension.ReplicatedParts.Part;
import dev.troupe.core.node.NodeContext;
import dev.troupe.core.node.NodeId;
import dev.troupe.core.node.Peers;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apiguardian.api.API;

/** Describes a Raft group that the journal does not operate, for its status. Thread-safe. */
@API(status = API.Status.INTERNAL)
public final class UnoperatedGroup {
  private static final Duration TIMEOUT = Duration.ofMillis(300);
  private static final String IF_LOST =
      "If it is gone, start a node with the same name and empty folders. 'troupe journal replace' does not move this group";

  private final ActorSystem<?> system;
  private final NodeId self;
  private final String name;
  private final Peers<Command> members;
  private final boolean isInBackup;

  /** The voters that this node's member has last reported. */
  private volatile List<NodeId> voters;

  private UnoperatedGroup(
      ActorSystem<?> system, NodeContext node, String group, boolean isInBackup) {
    this.isInBackup = isInBackup;
    this.system = system;
    this.self = node.id();
    this.name = "the Raft group " + group;
    this.members = node.discovery().peers(ReplicatedLog.key(group));
    this.voters = RaftGroup.settings(system, group).founders().voters();
  }

  /**
   * Adds this node's member to the status.
   *
   * @param isInBackup whether its log is in the cluster journal
   */
  public static void register(
      ActorSystem<?> system, NodeContext node, String group, boolean isInBackup) {
    var source = new UnoperatedGroup(system, node, group, isInBackup);
    ReplicatedParts.of(system).register(source.name, source::describe);
  }

  private CompletionStage<Part> describe() {
    return members
        .find(self)
        .map(
            member ->
                Asks.get(system)
                    .<Command, Reply>ask(member, replyTo -> new GetStatus(0, replyTo), TIMEOUT)
                    .handle(
                        (reply, timeout) ->
                            reply instanceof Status status
                                ? part(status)
                                : part(Optional.of("is starting or overloaded"))))
        .orElseGet(() -> completedStage(part(Optional.of("is starting"))));
  }

  private Part part(Status own) {
    if (own.last() == 0) {
      return part(Optional.of("has an empty log"));
    }
    voters = own.members().voters();
    boolean lacksVote = own.missing().stream().anyMatch(it -> it.node().equals(self));
    return part(lacksVote ? Optional.of("has no vote") : Optional.empty());
  }

  private Part part(Optional<String> obstacle) {
    List<NodeId> known = voters;
    return new Part(
        name,
        List.of(known.stream().map(NodeId::name).sorted().toList()),
        known.stream().filter(it -> members.find(it).isPresent()).map(NodeId::name).toList(),
        obstacle,
        List.of(),
        IF_LOST,
        isInBackup,
        Optional.empty());
  }
}
