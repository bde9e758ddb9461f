package dev.troupe.replication.hints;

import dev.troupe.core.node.NodeContext;
import dev.troupe.core.node.NodeId;
import dev.troupe.core.node.Peers;
import dev.troupe.replication.hints.Hints.Kept;
import dev.troupe.replication.store.Replica;
import dev.troupe.replication.store.Ring;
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
  private Optional<Handover> leaving = Optional.empty();

  Delivery(NodeContext node, NodeId target, Ring ring, ActorContext<Target.Command> context) {
    this.target = target;
    this.ring = ring;
    this.replicas = node.discovery().peers(Replica.KEY);
    this.hints = node.discovery().peers(Hints.KEY);
    this.merged =
        context.messageAdapter(
            Replica.Reply.class, reply -> new Target.Acknowledged(reply.request()));
    this.kept =
        context.messageAdapter(Kept.class, reply -> new Target.Acknowledged(reply.request()));
    replicas.find(target); // Start the lookup now, so that the first hint is not lost.
  }

  /** Starts handing the hints over. */
  void leave(Target.HandOver order) {
    order
        .candidates()
        .forEach(hints::find); // Start the lookups now, so that the first hint is not lost.
    leaving = Optional.of(new Handover(order));
  }

  /** Returns the node that takes the hints over; empty if they are replayed to the target. */
  private Optional<NodeId> recipient() {
    return leaving.flatMap(Handover::recipient).filter(recipient -> !recipient.equals(target));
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
    leaving.ifPresent(Handover::next);
    return leaving.flatMap(Handover::recipient).isPresent();
  }

  /**
   * Reports the end of the handover, once, when no hints remain or no node can take them.
   *
   * @param hints counts the hints that remain
   */
  void reportIfDone(boolean empty, LongSupplier hints) {
    leaving
        .filter(handover -> empty || handover.recipient().isEmpty())
        .ifPresent(handover -> handover.report(new Target.Left(target, hints.getAsLong())));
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
