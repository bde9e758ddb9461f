package dev.troupe.harness.world;

/** The application has done something that stops a simulation, such as letting an actor fail. */
public final class ApplicationException extends RuntimeException {
  public ApplicationException(String reason, Throwable cause) {
    super(reason, cause);
  }
}
