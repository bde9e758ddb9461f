package dev.troupe.core.extension;

import dev.troupe.core.monitoring.Monitoring;
import dev.troupe.text.Texts;
import java.util.Locale;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apiguardian.api.API;

/**
 * Logs and measures the failures of one job queue, saga definition, outbox, view or resource of
 * two-phase commit. Thread-safe.
 *
 * <p>Run the application's code through {@link Callbacks}. Pass each failure to {@link
 * #attemptFailed}, and ask {@link RetryPolicy#retries} what follows. A {@link
 * JsonValues.UnreadableException} from reading the item is reported too, but uses up no attempt.
 */
@API(status = API.Status.INTERNAL)
public record FailureReporter(Monitoring monitoring, Kind kind, String name) {
  private static final int MAX_REASON_LENGTH = 1_000;
  private static final int MAX_CAUSES = 5;

  /** The metrics' tag {@code kind}. */
  public enum Kind {
    JOB,
    SAGA,
    OUTBOX,
    VIEW,
    RESOURCE;

    @Override
    public String toString() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  public static FailureReporter of(ActorSystem<?> system, Kind kind, String name) {
    return new FailureReporter(Monitoring.get(system), kind, name);
  }

  /** Counts a failed attempt, and logs it with its stack trace at a limited rate. */
  public void attemptFailed(Object item, Throwable failure) {
    // The logger calls the exception's methods, which are the application's code too.
    Callbacks.call(
        () -> {
          monitoring.emitFailure(
              Callbacks.cause(failure),
              "attempt-failed",
              "kind",
              kind,
              "name",
              name,
              "item",
              item,
              "reason",
              reason(failure));
          return true;
        },
        unprintable -> false);
  }

  /** Sets the gauge of dead letters. Call it after recovery and after each change. */
  public void deadLetters(long count) {
    monitoring.measure("dead-letters", "kind", kind, "name", name, "count", count);
  }

  /** Unsets the gauge, when this node no longer knows the number. */
  public void stopped() {
    monitoring.measure("dead-letters", "kind", kind, "name", name);
  }

  /**
   * Returns the text to store with a dead letter: the failure and its causes, of bounded length.
   */
  public static String reason(Throwable failure) {
    return Callbacks.call(
        () ->
            Texts.cut(
                Stream.iterate(Callbacks.cause(failure), Objects::nonNull, Throwable::getCause)
                    .limit(MAX_CAUSES)
                    .map(Throwable::toString)
                    .collect(Collectors.joining(", caused by ")),
                MAX_REASON_LENGTH),
        unprintable -> Callbacks.cause(failure).getClass().getName());
  }
}
