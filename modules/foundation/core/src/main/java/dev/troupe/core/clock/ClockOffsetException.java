package dev.troupe.core.clock;

import org.apiguardian.api.API;

/** Stops the users of a hybrid clock whose wall clock is too far from those of most other nodes. */
@API(status = API.Status.INTERNAL)
public final class ClockOffsetException extends IllegalStateException {

  private static final long serialVersionUID = 1;

  ClockOffsetException(String message) {
    super(message);
  }
}
