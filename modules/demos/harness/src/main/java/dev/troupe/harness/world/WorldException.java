package dev.troupe.harness.world;

import dev.troupe.simulation.fault.FaultAction;
import dev.troupe.simulation.fault.UserCodeFault;

/** Thrown when a world cannot perform an operation. The message gives the cause and the remedy. */
public final class WorldException extends RuntimeException {
  public WorldException(String message) {
    super(message);
  }

  public WorldException(String message, Throwable cause) {
    super(message, cause);
  }

  /**
   * Returns the error for an attempt to inject a fault into a real JVM that does not support it.
   */
  public static WorldException needsSimulation(FaultAction fault) {
    return new WorldException(
        "the fault '%s' cannot be injected into real JVMs: run the script with --world sim"
            .formatted(fault instanceof UserCodeFault code ? code.key() : fault));
  }
}
