package dev.troupe.replication.hints;

import dev.troupe.core.node.NodeContext;
import dev.troupe.core.node.NodeId;
import dev.troupe.core.node.Peers;
import dev.troupe.replication.hints.Hints.Kept;
import dev.troupe.replication.store.Replica;
import dev.troupe.replication.store.Ring;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.function.LongSupplier;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.javadsl.ActorContext;

/**
 * Sends hints to their target or, while this node leaves, to the nodes that take them over. Both
 * acknowledge a hint only after persisting it.
 */
final class Delivery {

  private final NodeId target;
  private final Ring ring;
  private final Peers<Replica.Command> replicas;
  private final Peers<Hints.Command> hints;
  private final ActorRef<Replica.Reply> merged;
  private final ActorRef<Kept> kept;

  /** The nodes that a handover tries in turn until one responds, the current one first. */
  private Deque<NodeId> candidates = new ArrayDeque<>();

  /** Present from the start of a handover until its end is reported. */
  private Optional<ActorRef<Target.Left>> done = Optional.empty();

  Delivery(NodeContext node, NodeId target, Ring ring, ActorContext<Target.Command> context) {
    this.target = target;
    this.ring = ring;
    this.replicas = node.discovery().peers(Replica.KEY);
    this.hints = node.discovery().peers(Hints.KEY);
    this.merged =
        context.messageAdapter(
            Replica.Reply.class, reply -> new Target.Acknowledged(reply.request()));
    this.kept =
        context.messageAdapter(Kept.class, reply -> new Target.Transferred(reply.request()));
  }

  /** Starts handing the hints over. */
  void leave(Target.HandOver order) {
    candidates = new ArrayDeque<>(order.candidates());
    done = Optional.of(order.done());
  }

  /** Returns the node that takes the hints over; empty if they are replayed to the target. */
  private Optional<NodeId> recipient() {
    return Optional.ofNullable(candidates.peekFirst())
        .filter(recipient -> !recipient.equals(target));
  }

  boolean isToOtherNode() {
    return recipient().isPresent();
  }

  /**
   * Moves on to the next recipient, because the current one timed out or is unhealthy.
   *
   * @return whether a handover is in progress, so that the next recipient can be tried at once
   */
  boolean nextRecipient() {
    if (!candidates.isEmpty()) {
      candidates.addLast(candidates.removeFirst());
    }
    return !candidates.isEmpty();
  }

  /**
   * Reports the end of the handover, once, when no hints remain or no node can take them.
   *
   * @param hints counts the hints that remain
   */
  void reportIfDone(boolean empty, LongSupplier hints) {
    if (empty || candidates.isEmpty()) {
      done.ifPresent(it -> it.tell(new Target.Left(target, hints.getAsLong())));
      done = Optional.empty();
    }
  }

  void send(Replay.Send send) {
    long request = send.request();
    Hint hint = send.hint();
    Optional<NodeId> recipient = recipient();
    if (recipient.isPresent()) {
      hints.tell(recipient.get(), new Hints.Take(request, target, hint, kept));
    } else {
      int partition = ring.partition(hint.key());
      replicas.tell(
          target, new Replica.Merge(request, partition, hint.key(), hint.state(), merged));
    }
  }
}
