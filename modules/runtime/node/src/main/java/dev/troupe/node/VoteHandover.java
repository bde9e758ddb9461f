package dev.troupe.node;

import dev.troupe.consensus.replicatedlog.Forwarder;
import dev.troupe.consensus.replicatedlog.Members;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.ChangeMembers;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.GetStatus;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Reply;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Request;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Status;
import dev.troupe.coordination.Coordination;
import dev.troupe.core.actor.Actors;
import dev.troupe.core.node.NodeContext;
import dev.troupe.core.node.NodeId;
import dev.troupe.core.node.Peers;
import dev.troupe.replication.partition.Partitioning;
import dev.troupe.replication.partition.Partitioning.Part;
import dev.troupe.replication.partition.Partitioning.Ring;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/**
 * Takes over the vote of a node that leaves the store's ring, in the group that records the ring.
 *
 * <p>A node that stays and does not vote first adds itself as a learner, and then replaces the
 * leaving voter. Each change is conditional on the members that it was based on, so only one of
 * several volunteers succeeds. The number of voters never changes: without a volunteer, the leaving
 * node keeps its vote.
 */
final class VoteHandover {
  private static final Duration POLL_INTERVAL = Duration.ofMillis(500);

  private sealed interface Message {}

  private record Poll() implements Message {}

  private record RingStatus(Ring ring) implements Message {}

  private record GroupReply(Reply reply) implements Message {}

  private final NodeId self;
  private final Peers<Partitioning.Command> partitioning;
  private final Peers<Request> group;
  private final ActorRef<Ring> rings;
  private final ActorRef<Reply> replies;
  private Ring ring = new Ring(List.of(), 0, 0);

  static Behavior<?> create(NodeContext node) {
    return Actors.<Message>withTimers(
        (context, timers) -> {
          timers.startTimerWithFixedDelay(new Poll(), POLL_INTERVAL);
          return Behaviors.receiveMessage(new VoteHandover(node, context)::receive);
        });
  }

  private VoteHandover(NodeContext node, ActorContext<Message> context) {
    this.self = node.id();
    this.partitioning = node.discovery().peers(Partitioning.KEY);
    this.group = node.discovery().peers(Forwarder.key(Coordination.GROUP));
    this.rings = context.messageAdapter(Ring.class, RingStatus::new);
    this.replies = context.messageAdapter(Reply.class, GroupReply::new);
  }

  private Behavior<Message> receive(Message message) {
    switch (message) {
      case Poll poll -> partitioning.tell(self, new Partitioning.GetRing(rings));
      case RingStatus(var latest) -> {
        ring = latest;
        if (ring.kept().stream().anyMatch(it -> it.part() != Part.IN)) {
          group.tell(self, new GetStatus(0, replies));
        }
      }
      case GroupReply(Status status) ->
          nextStep(status.members()).ifPresent(change -> group.tell(self, change));
      case GroupReply outcome -> {} // The next poll shows whether the change succeeded.
    }
    return Behaviors.same();
  }

  private Optional<ChangeMembers> nextStep(Members members) {
    var leaving = leaving(members.voters());
    if (leaving.isEmpty() || members.isJoint() || members.isVoter(self) || !stays(self)) {
      return Optional.empty();
    }
    var voters = new TreeSet<>(members.voters());
    var learners = new TreeSet<>(members.learners());
    learners.removeAll(leaving(members.learners()));
    if (learners.remove(self)) {
      voters.remove(leaving.first());
      voters.add(self);
    } else if (learners.stream().filter(this::stays).count() < leaving.size()) {
      learners.add(self);
    } else {
      return Optional.empty(); // Enough other nodes have volunteered.
    }
    return Optional.of(
        new ChangeMembers(
            0, List.copyOf(voters), List.copyOf(learners), Optional.of(members), replies));
  }

  private boolean stays(NodeId node) {
    return ring.kept().stream().anyMatch(it -> it.node().equals(node) && it.part() == Part.IN);
  }

  /**
   * Returns those of the nodes that were removed from the ring; others may never have been in it.
   */
  private SortedSet<NodeId> leaving(List<NodeId> nodes) {
    var leaving = new TreeSet<NodeId>();
    ring.kept().stream().filter(it -> it.part() != Part.IN).forEach(it -> leaving.add(it.node()));
    leaving.retainAll(nodes);
    return leaving;
  }
}
