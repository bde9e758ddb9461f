package dev.troupe.consensus.state;

import dev.troupe.consensus.replicatedlog.ReplicatedLog;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Command;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.GetStatus;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Reply;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Status;
import dev.troupe.core.actor.Actors;
import dev.troupe.core.node.NodeContext;
import dev.troupe.core.node.NodeId;
import dev.troupe.core.node.Peers;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/**
 * Tracks which members to contact from a node that can be added to a group and removed from it
 * while it runs. That is its own member while it belongs to the group, and otherwise the current
 * members, which it learns by polling. While this node sends no requests to the group and the
 * members respond, it polls them only every five seconds.
 */
final class Standby {
  private static final Duration POLL_INTERVAL = Duration.ofMillis(500);

  /** Of this many polls of an unused group, only one goes to other nodes. */
  private static final int IDLE_POLLS = 10;

  /** A removed member is not notified. It only sees that it has no leader any more. */
  private static final Duration MAX_WITHOUT_LEADER = Duration.ofSeconds(3);

  private sealed interface Message {}

  private record Poll() implements Message {}

  private record Replied(Reply reply) implements Message {}

  private final NodeContext node;
  private final Peers<Command> members;
  private final Supplier<List<NodeId>> candidates;
  private volatile List<NodeId> known;
  private volatile boolean isMember;
  private volatile boolean wasUsed;

  /** Whether a member that knows the leader has replied since other nodes were last polled. */
  private boolean hasContact;

  /** The number of polls since the last request or change of the members. */
  private long unusedPolls;

  private long term;
  private long leaderSeenAt;

  /**
   * @param initial the group's initial members
   * @param candidates the other nodes that may have become members
   */
  Standby(
      NodeContext node,
      String group,
      Collection<NodeId> initial,
      Supplier<List<NodeId>> candidates) {
    this.node = node;
    this.members = node.discovery().peers(ReplicatedLog.key(group));
    this.candidates = candidates;
    this.known = List.copyOf(initial);
    this.isMember = initial.contains(node.id());
    this.leaderSeenAt = node.monotonic().nanos();
  }

  /** Returns the nodes to send requests to. Any thread. */
  List<NodeId> contacts() {
    wasUsed = true;
    return current();
  }

  private List<NodeId> current() {
    return isMember ? List.of(node.id()) : known;
  }

  /**
   * Creates the actor that keeps the contacts up to date.
   *
   * @param onLoss runs when a node is no longer a contact
   */
  Behavior<?> poller(Optional<ActorRef<Command>> own, Runnable onLoss) {
    var contacts = members.inTurnOf(this::current);
    var others = members.inTurnOf(candidates);
    return Actors.<Message>withTimers(
        (context, timers) -> {
          var request = new GetStatus(0, context.messageAdapter(Reply.class, Replied::new));
          timers.startTimerWithFixedDelay(new Poll(), POLL_INTERVAL);
          return Behaviors.receiveMessage(
              message -> {
                if (message instanceof Replied(Status status)) {
                  List<NodeId> before = current();
                  learn(status);
                  if (!current().containsAll(before)) {
                    onLoss.run();
                  }
                } else if (message instanceof Poll) {
                  own.ifPresent(member -> member.tell(request));
                  if (!isMember && isPollDue()) {
                    hasContact = false;
                    contacts.get().ifPresent(member -> member.tell(request));
                    others.get().ifPresent(member -> member.tell(request));
                  }
                }
                return Behaviors.same();
              });
        });
  }

  /** A waiting query is repeated every five seconds, so it keeps the group in use. */
  private boolean isPollDue() {
    unusedPolls = wasUsed ? 0 : unusedPolls + 1;
    wasUsed = false;
    return !hasContact || unusedPolls <= IDLE_POLLS || unusedPolls % IDLE_POLLS == 0;
  }

  private void learn(Status status) {
    boolean isListed = status.members().contains(status.node());
    if (isListed && status.leader().isPresent() && status.term() >= term) {
      term = status.term();
      hasContact = true;
      var listed = List.copyOf(status.members().all());
      if (!listed.equals(known)) {
        known = listed;
        unusedPolls = 0;
      }
    }
    if (status.node().equals(node.id())) {
      long now = node.monotonic().nanos();
      if (status.leader().isPresent()) {
        leaderSeenAt = now;
      }
      isMember = isListed && now - leaderSeenAt < MAX_WITHOUT_LEADER.toNanos();
    }
  }
}
