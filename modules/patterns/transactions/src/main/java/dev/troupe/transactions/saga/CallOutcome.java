package dev.troupe.transactions.saga;

import dev.troupe.core.extension.Callbacks;
import dev.troupe.core.extension.FailureKind;
import dev.troupe.core.extension.FailureReporter;
import dev.troupe.core.extension.RejectedException;
import org.apiguardian.api.API;

/**
 * What has become of one attempt of a request.
 *
 * @param isConclusive whether a refusal speaks for all attempts: it is a participant's stored
 *     reply, that of the request's first call, or declared to be
 */
@API(status = API.Status.INTERNAL)
public record CallOutcome(Kind kind, Facts result, String reason, boolean isConclusive) {
  /** Only {@link #FAILED} uses an attempt. The last three are never sent to another node. */
  public enum Kind {
    /** It has timed out, and is still running. */
    OPEN,
    DONE,
    REFUSED,
    /** It has succeeded, with a result that cannot be stored. */
    UNSTORABLE,
    FAILED,
    /** This build cannot read its input. */
    UNREADABLE,
    /** It was withdrawn, or its node is shutting down. */
    NOT_STARTED,
    /** A service on another node has received it. */
    ACKNOWLEDGED,
    /** The receiver of its message lacks the action, or cannot read the request. */
    NOT_DEPLOYED,
    /** A participant no longer knows its reply. */
    EXPIRED
  }

  public CallOutcome {
    reason = Saga.cut(reason);
  }

  public static CallOutcome done(Facts result) {
    return new CallOutcome(Kind.DONE, result, "", false);
  }

  public static CallOutcome unstorable(String step, String problem) {
    return of(
        Kind.UNSTORABLE,
        "'%s' has succeeded, but its result cannot be stored. Settle it, or resume to call it again: %s"
            .formatted(LocalStep.label(step), problem));
  }

  public static CallOutcome of(Kind kind, String reason) {
    return new CallOutcome(kind, Facts.NONE, reason, false);
  }

  public static CallOutcome of(Throwable failure) {
    return switch (FailureKind.of(failure)) {
      case REFUSAL -> {
        var refusal = (RejectedException) Callbacks.cause(failure);
        yield new CallOutcome(
            Kind.REFUSED, Facts.NONE, "" + refusal.getMessage(), refusal.isConclusive());
      }
      case UNREADABLE -> of(Kind.UNREADABLE, "" + Callbacks.cause(failure).getMessage());
      case REJECTED_BY_TROUPE, BUG, OTHER -> of(Kind.FAILED, FailureReporter.reason(failure));
    };
  }

  static CallOutcome of(Participant.Reply reply) {
    return switch (reply) {
      case Participant.Done it -> done(it.results());
      case Participant.Refused it -> of(Kind.REFUSED, it.reason()).asConclusive();
      case Participant.Expired it -> of(Kind.EXPIRED, "");
      case Participant.Overloaded it -> of(Kind.FAILED, "its participant is overloaded");
    };
  }

  public CallOutcome asConclusive() {
    return new CallOutcome(kind, result, reason, true);
  }

  public boolean isSuccess() {
    return kind == Kind.DONE || kind == Kind.UNSTORABLE;
  }

  /** Returns whether the call must not be repeated. */
  public boolean settlesRequest() {
    return isSuccess() || kind == Kind.REFUSED;
  }
}
