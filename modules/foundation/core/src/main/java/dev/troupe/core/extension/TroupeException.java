package dev.troupe.core.extension;

import org.apiguardian.api.API;

/** A request to one of Troupe's extensions failed. The subclass says whether it had an effect. */
@API(status = API.Status.STABLE)
public abstract sealed class TroupeException extends RuntimeException
    permits RejectedException, UnavailableException, OutcomeUnknownException {

  TroupeException(String message) {
    super(message);
  }
}
