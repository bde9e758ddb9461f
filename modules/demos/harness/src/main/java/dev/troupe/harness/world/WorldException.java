package dev.troupe.harness.world;

/** Thrown when a world cannot perform an operation. The message gives the cause and the remedy. */
public final class WorldException extends RuntimeException {
  public WorldException(String message) {
    super(message);
  }

  public WorldException(String message, Throwable cause) {
    super(message, cause);
  }
}
