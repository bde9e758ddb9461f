package dev.troupe.workload;

import dev.troupe.core.extension.Callbacks;
import dev.troupe.core.extension.RejectedException;
import java.time.Duration;
import org.apiguardian.api.API;

/**
 * A node's response to a call.
 *
 * @param value the result as JSON, or else the reason for the outcome
 */
@API(status = API.Status.INTERNAL)
public record Reply(Kind kind, String value) {

  /** More detailed than {@link Call.Outcome}, which is all that an expectation needs. */
  public enum Kind {
    SUCCEEDED,
    /** The node is down or still starting, so the client may try another. */
    NOT_SENT,
    REJECTED,
    /** A timeout, a lost connection or an outage of Troupe has ended the call. */
    UNKNOWN,
    /** The application has answered with an error, which does not say what effect the call had. */
    ERROR,
    /** The user's code has thrown an exception that no fault explains. */
    DEFECT
  }

  public static Reply timedOut(Duration timeout) {
    return new Reply(Kind.UNKNOWN, "no reply within " + timeout.toMillis() + " ms");
  }

  static Reply of(Throwable failure) {
    Throwable cause = Callbacks.cause(failure);
    if (cause instanceof RejectedException) {
      return new Reply(Kind.REJECTED, String.valueOf(cause.getMessage()));
    }
    Kind kind = Defects.statesOutcome(cause) ? Kind.UNKNOWN : Kind.ERROR;
    return new Reply(Defects.isDefect(cause) ? Kind.DEFECT : kind, Defects.describe(cause));
  }

  Call.Outcome outcome() {
    return switch (kind) {
      case SUCCEEDED -> Call.Outcome.SUCCEEDED;
      case NOT_SENT, REJECTED -> Call.Outcome.REJECTED;
      case UNKNOWN, ERROR, DEFECT -> Call.Outcome.UNKNOWN;
    };
  }
}
