package dev.troupe.transactions.saga.scheduling;

import dev.troupe.core.idempotent.RequestKey;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.apiguardian.api.API;

/**
 * Limits how many recovered sagas resend their requests at a time, so that a restart with thousands
 * of sagas does not flood the participants. Used by one actor.
 */
@API(status = API.Status.INTERNAL)
public final class Recovery {

  /** A saga that waits for a slow participant gives up its permit after this time. */
  public static final Duration PERMIT_TIMEOUT = Duration.ofSeconds(2);

  private final int permits;
  private final Deque<RequestKey> waiting = new ArrayDeque<>();
  private final Set<RequestKey> holders = new LinkedHashSet<>();

  /**
   * @param permits the number of permits
   */
  public Recovery(int permits) {
    this.permits = permits;
  }

  public void enqueue(Collection<RequestKey> sagas) {
    waiting.addAll(sagas);
  }

  /** Hands out the free permits, and returns the sagas that got them. */
  public List<RequestKey> next() {
    var next = new ArrayList<RequestKey>();
    while (!waiting.isEmpty() && holders.size() < permits) {
      next.add(waiting.removeFirst());
      holders.add(next.getLast());
    }
    return next;
  }

  /** Releases the permit of a saga, if it holds one. */
  public void release(RequestKey saga) {
    holders.remove(saga);
  }
}
