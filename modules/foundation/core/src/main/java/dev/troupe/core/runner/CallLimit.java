package dev.troupe.core.runner;

import java.time.Duration;
import org.apiguardian.api.API;

/**
 * Limits the open calls of a {@link Runner}.
 *
 * <p>A few items that hang must not stop the others, so a <i>straggler</i> passes its permit on.
 * That is a call during which none has succeeded for {@code stragglerAfter}, or which has been open
 * for a tenth of that while a much later call has succeeded. A dependency that works through a
 * queue therefore has no stragglers, however long its queue is.
 *
 * @param permits the number of open calls, apart from stragglers
 * @param maxStragglers further stragglers keep their permits. A quarter of this applies unless a
 *     later call has succeeded, because the dependency itself may hang
 */
@API(status = API.Status.INTERNAL)
public record CallLimit(int permits, int maxStragglers, Duration stragglerAfter) {
  /** For calls that something else limits. */
  public static final CallLimit NONE = strict(Integer.MAX_VALUE);

  public CallLimit {
    if (permits < 1) {
      throw new IllegalArgumentException("Invalid concurrency " + permits + ": use 1 or more");
    }
  }

  /** Returns a limit that stragglers count towards, as every limit that a user has chosen. */
  public static CallLimit strict(int permits) {
    return new CallLimit(permits, 0, Duration.ZERO);
  }
}
