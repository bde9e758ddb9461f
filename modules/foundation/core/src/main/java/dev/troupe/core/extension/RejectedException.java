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

  public RejectedException(String message) {
    this(message, false);
  }

  private RejectedException(String message, boolean isByTroupe) {
    super(message);
    this.isByTroupe = isByTroupe;
  }

  /**
   * Creates Troupe's own rejection, such as of a value that is too large, unreadable or not yet
   * deployed. The extensions use the constructor only to relay a refusal by the application's code.
   */
  @API(status = API.Status.INTERNAL)
  public static RejectedException byTroupe(String message) {
    return new RejectedException(message, true);
  }
}
