package dev.troupe.transactions.saga;

import dev.troupe.core.extension.Callbacks;
import org.apiguardian.api.API;

/**
 * Tells the extension's participants when a saga started, so that they do not take it for an
 * expired saga with the same key.
 */
@API(status = API.Status.INTERNAL)
public final class StartTime {
  /** From an earlier release, outside a saga, or if the data leaves no space. */
  public static final long UNKNOWN = 0;

  private static final String ENTRY = "@started";

  private StartTime() {}

  static Facts addTo(Facts request, Progress saga) {
    return addTo(request, saga.started().toEpochMilli());
  }

  /** Adds the time. For an action outside a saga, that is the first use of its key. */
  public static Facts addTo(Facts data, long millis) {
    return millis == UNKNOWN ? data : SagaSize.withIfSpace(data, ENTRY, Long.toString(millis));
  }

  /** Returns the time in epoch milliseconds, or {@link #UNKNOWN}. */
  public static long of(Participant.Perform request) {
    return Callbacks.call(
        () -> request.facts().find(ENTRY).map(Long::valueOf).orElse(UNKNOWN),
        notANumber -> UNKNOWN);
  }
}
