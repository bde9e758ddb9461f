package dev.troupe.core.extension;

import org.apiguardian.api.API;

/**
 * The request is invalid or exceeds a limit. It had no effect, and an unchanged retry will fail
 * too.
 */
@API(status = API.Status.EXPERIMENTAL)
public final class RejectedException extends TroupeException {

  public RejectedException(String message) {
    super(message);
  }
}
