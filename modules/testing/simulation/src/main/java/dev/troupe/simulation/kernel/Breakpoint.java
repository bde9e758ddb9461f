package dev.troupe.simulation.kernel;

import org.apiguardian.api.API;

/** The place at which a debugger stops a replay that has {@code -Dtroupe.break-at=STEP}. */
@API(status = API.Status.INTERNAL)
public final class Breakpoint {

  private Breakpoint() {}

  /**
   * Set a breakpoint on this method. The chosen step is the next to run, so when the debugger stops
   * here, enable the breakpoints in your own code and resume.
   */
  static void reached(long step, String node) {
    System.out.printf("Breakpoint.reached: step %d is about to run on %s%n", step, node);
  }
}
