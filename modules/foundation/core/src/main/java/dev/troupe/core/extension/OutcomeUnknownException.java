package dev.troupe.core.extension;

import org.apiguardian.api.API;

/**
 * The request may have taken effect, or may take effect later. Retry it only if it is idempotent.
 */
@API(status = API.Status.STABLE)
public final class OutcomeUnknownException extends TroupeException {

  public OutcomeUnknownException(String message) {
    super(message);
  }
}
