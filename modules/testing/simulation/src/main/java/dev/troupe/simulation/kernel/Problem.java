package dev.troupe.simulation.kernel;

import org.apiguardian.api.API;

/** The reason why a run cannot continue, worded for the test's output. */
@API(status = API.Status.INTERNAL)
public final class Problem extends RuntimeException {

  private static final long serialVersionUID = 1;

  public Problem(String message, Throwable cause) {
    super(message, cause);
  }
}
