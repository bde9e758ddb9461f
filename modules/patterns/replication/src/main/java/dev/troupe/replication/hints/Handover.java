package dev.troupe.replication.hints;

import dev.troupe.core.node.NodeId;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import org.apache.pekko.actor.typed.ActorRef;

/** The handover of one target's hints. It tries the candidates in turn until one responds. */
final class Handover {

  private final Deque<NodeId> candidates;
  private final ActorRef<Target.Left> done;
  private boolean isReported;

  Handover(Target.HandOver order) {
    this.candidates = new ArrayDeque<>(order.candidates());
    this.done = order.done();
  }

  /** Returns the current candidate. */
  Optional<NodeId> recipient() {
    return Optional.ofNullable(candidates.peekFirst());
  }

  /** Moves the current candidate to the end, after a timeout or a failed health check. */
  void next() {
    if (!candidates.isEmpty()) {
      candidates.addLast(candidates.removeFirst());
    }
  }

  /** Reports the result, unless that was done before. */
  void report(Target.Left left) {
    if (!isReported) {
      isReported = true;
      done.tell(left);
    }
  }
}
