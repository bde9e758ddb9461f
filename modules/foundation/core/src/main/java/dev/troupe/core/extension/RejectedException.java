package dev.troupe.core.extension;

import org.apiguardian.api.API;

/**
 * The request is invalid or exceeds a limit. It had no effect, and an unchanged retry will fail
 * too.
 *
 * <p>Throw one to refuse a job, saga step, outbox message or view event, which is then not retried.
 * Those that Troupe throws do not count as such a refusal: see {@link RetryPolicy#isFinal}.
 */
@API(status = API.Status.STABLE)
public final class RejectedException extends TroupeException {
  final boolean isByTroupe;
  private final boolean isConclusive;
  private boolean needsConfirmation;

  public RejectedException(String message) {
    this(message, false, false);
  }

  private RejectedException(String message, boolean isByTroupe, boolean isConclusive) {
    super(message);
    this.isByTroupe = isByTroupe;
    this.isConclusive = isConclusive;
  }

  /**
   * Creates a refusal that also asserts that no earlier attempt of a saga's step has had an effect,
   * or will. Use it for the reply of a callee that has looked up the step's idempotency key first.
   * Any other refusal of a retry leaves the step's outcome unknown.
   */
  public static RejectedException conclusive(String message) {
    return new RejectedException(message, false, true);
  }

  @API(status = API.Status.INTERNAL)
  public boolean isConclusive() {
    return isConclusive;
  }

  /**
   * Creates Troupe's own rejection, such as of a value that is too large, unreadable or not yet
   * deployed. The extensions use the constructor only to relay a refusal by the application's code.
   */
  @API(status = API.Status.INTERNAL)
  public static RejectedException byTroupe(String message) {
    return new RejectedException(message, true, false);
  }

  @API(status = API.Status.INTERNAL)
  public static RejectedException unconfirmed(String message) {
    var rejection = byTroupe(message);
    rejection.needsConfirmation = true;
    return rejection;
  }

  /** Returns whether it has rejected a retry that {@link DeadLetters#confirmed} would make. */
  @API(status = API.Status.INTERNAL)
  public boolean needsConfirmation() {
    return needsConfirmation;
  }
}
