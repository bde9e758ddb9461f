package dev.troupe.replication.hints;

import dev.troupe.core.node.NodeId;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import org.apache.pekko.actor.typed.ActorRef;

/** The handover of one target's hints. It tries the candidates in turn until one responds. */
final class Handover {

  private final Deque<NodeId> heirs;
  private final ActorRef<Target.Left> done;
  private boolean told;

  Handover(Target.HandOver order) {
    this.heirs = new ArrayDeque<>(order.heirs());
    this.done = order.done();
  }

  /** Returns the current candidate. */
  Optional<NodeId> heir() {
    return Optional.ofNullable(heirs.peekFirst());
  }

  /** Moves the current candidate to the end, after a timeout or a failed health check. */
  void next() {
    if (!heirs.isEmpty()) {
      heirs.addLast(heirs.removeFirst());
    }
  }

  /** Reports the result, unless that was done before. */
  void tell(Target.Left left) {
    if (!told) {
      told = true;
      done.tell(left);
    }
  }
}
