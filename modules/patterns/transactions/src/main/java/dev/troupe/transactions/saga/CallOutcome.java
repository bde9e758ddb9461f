package dev.troupe.transactions.saga;

import dev.troupe.core.extension.Callbacks;
import dev.troupe.core.extension.FailureKind;
import dev.troupe.core.extension.FailureReporter;
import org.apiguardian.api.API;

/** What has become of one call of a function or a service. */
@API(status = API.Status.INTERNAL)
public record CallOutcome(Kind kind, Facts result, String reason) {
  /**
   * Only {@link #OPEN} is followed by another outcome, and only {@link #FAILED} uses an attempt.
   */
  public enum Kind {
    OPEN,
    DONE,
    REFUSED,
    /** It has succeeded, with a result that cannot be stored. */
    UNSTORABLE,
    FAILED,
    /** This build cannot read its input. */
    UNREADABLE,
    /** It was withdrawn, or its node is shutting down. */
    NOT_STARTED
  }

  public CallOutcome {
    reason = Saga.cut(reason);
  }

  public static CallOutcome done(Facts result) {
    return new CallOutcome(Kind.DONE, result, "");
  }

  public static CallOutcome of(Kind kind, String reason) {
    return new CallOutcome(kind, Facts.NONE, reason);
  }

  public static CallOutcome of(Throwable failure) {
    return switch (FailureKind.of(failure)) {
      case REFUSAL -> of(Kind.REFUSED, "" + Callbacks.cause(failure).getMessage());
      case UNREADABLE -> of(Kind.UNREADABLE, "" + Callbacks.cause(failure).getMessage());
      case REJECTED_BY_TROUPE, BUG, OTHER -> of(Kind.FAILED, FailureReporter.reason(failure));
    };
  }

  public boolean isSuccess() {
    return kind == Kind.DONE || kind == Kind.UNSTORABLE;
  }

  /** Returns whether the call must not be repeated. */
  public boolean settlesRequest() {
    return isSuccess() || kind == Kind.REFUSED;
  }
}
