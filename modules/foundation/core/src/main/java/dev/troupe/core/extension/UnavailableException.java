package dev.troupe.core.extension;

import org.apiguardian.api.API;

/**
 * The request could not be served in time, for example without a quorum. It had no effect, so a
 * retry is safe.
 */
@API(status = API.Status.STABLE)
public non-sealed class UnavailableException extends TroupeException {

  public UnavailableException(String message) {
    super(message);
  }
}
