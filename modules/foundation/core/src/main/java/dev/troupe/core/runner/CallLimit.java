package dev.troupe.core.runner;

import java.time.Duration;
import org.apiguardian.api.API;

/**
 * Limits the open calls of a {@link Runner}.
 *
 * <p>A few items that hang must not stop the others, so a <i>straggler</i> passes its permit on.
 * That is a call which has been open for a tenth of {@code stragglerAfter}, and which a much later
 * call or a probe has overtaken.
 *
 * <p>If no call succeeds for {@code stragglerAfter}, the newest item starts as a <i>probe</i>. Each
 * open probe lengthens that wait, so a dependency that is slow or down gets only a few further
 * calls.
 *
 * <p>A dependency goes on with the calls that were interrupted, so replacing them would lengthen
 * its queue. Each call that times out without being overtaken therefore takes a permit away, and
 * successes return the permits; see {@link Window}. A strict limit stays as it is.
 *
 * <p>{@link Runner#callAction} applies the limit separately to first attempts and to retries.
 *
 * <p>With one permit, nothing can overtake. The order is then kept, and a call is a straggler after
 * {@code stragglerAfter}.
 *
 * @param permits the number of open calls, apart from stragglers
 * @param maxStragglers further stragglers keep their permits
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

  boolean isStrict() {
    return maxStragglers == 0;
  }

  /** Returns a limit that stragglers count towards, as every limit that a user has chosen. */
  public static CallLimit strict(int permits) {
    return new CallLimit(permits, 0, Duration.ZERO);
  }
}
