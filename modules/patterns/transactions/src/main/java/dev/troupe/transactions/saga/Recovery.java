package dev.troupe.transactions.saga;

import dev.troupe.core.idempotent.RequestKey;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * Limits how many recovered sagas resend their requests at a time, so that a restart with thousands
 * of sagas does not flood the participants. Used by one actor.
 */
final class Recovery {

  /** A saga that waits for a slow participant gives up its permit after this time. */
  static final Duration PERMIT_TIMEOUT = Duration.ofSeconds(2);

  private final int permits;
  private final Duration timeout;
  private final Deque<RequestKey> waiting = new ArrayDeque<>();
  private final Set<RequestKey> holders = new LinkedHashSet<>();

  Recovery(int permits, Duration timeout) {
    this.permits = permits;
    this.timeout = timeout;
  }

  Duration timeout() {
    return timeout;
  }

  void enqueue(Collection<RequestKey> sagas) {
    waiting.addAll(sagas);
  }

  /** Hands out the free permits, and returns the sagas that got them. */
  List<RequestKey> next() {
    var next = new ArrayList<RequestKey>();
    while (!waiting.isEmpty() && holders.size() < permits) {
      next.add(waiting.removeFirst());
      holders.add(next.getLast());
    }
    return next;
  }

  /** Releases the permit of a saga, if it holds one. */
  void release(RequestKey saga) {
    holders.remove(saga);
  }
}
