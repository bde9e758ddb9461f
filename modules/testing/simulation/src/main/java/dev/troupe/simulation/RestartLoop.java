package dev.troupe.simulation;

import java.time.Duration;

/**
 * Detects that a node exits on its own again and again, soon after each start. Such a node serves
 * nothing, so invariants hold trivially. Restarted at once, it also keeps time from advancing.
 */
final class RestartLoop {

  private static final Duration EARLY = Duration.ofSeconds(10);
  private static final int MAX_EARLY_EXITS = 5;
  private static final Duration BACKOFF = Duration.ofSeconds(1);
  private static final int EXITS_BEFORE_BACKOFF = 100;

  private final Simulation simulation;
  private final SimulatedNode node;
  private Duration startedAt;
  private Duration exitedAt = Duration.ZERO;
  private boolean isAskedToStop;
  private int earlyExits;
  private int rapidExits;

  RestartLoop(Simulation simulation, SimulatedNode node) {
    this.simulation = simulation;
    this.node = node;
  }

  void started() {
    startedAt = simulation.time();
    isAskedToStop = false;
  }

  void askedToStop() {
    isAskedToStop = true;
  }

  /** Called when the process ends for any reason. */
  void ended() {
    if (!isWithin(EARLY, startedAt)) {
      earlyExits = 0;
      rapidExits = 0;
    }
  }

  /** Called after the process has exited. Fails the run, or notifies the test's listeners. */
  void exited(String reason) {
    if (!isAskedToStop && isWithin(EARLY, startedAt)) {
      earlyExits += isExpected() ? 0 : 1;
      rapidExits += isWithin(BACKOFF, exitedAt) ? 1 : 0;
    }
    exitedAt = simulation.time();
    Runnable listeners = () -> simulation.settings().onExit.accept(node, reason);
    if (earlyExits >= MAX_EARLY_EXITS) {
      simulation
          .loop()
          .fail(
              "%s is in a restart loop, so the test proves nothing about it: it exited %d times in a row within %d s of its start, last because %s. Fix the cause, or add withoutCheck(Check.RESTART_LOOP) if this is expected"
                  .formatted(node, earlyExits, EARLY.toSeconds(), reason),
              null);
    } else if (rapidExits > EXITS_BEFORE_BACKOFF) {
      simulation.after(BACKOFF, listeners);
    } else {
      listeners.run();
    }
  }

  /** A node is right to exit for as long as its disk is unusable. */
  private boolean isExpected() {
    return !simulation.settings().checks.contains(Check.RESTART_LOOP)
        || node.disk().hasInjectedFault()
        || simulation.damagedNodes().contains(node.id());
  }

  private boolean isWithin(Duration limit, Duration since) {
    return simulation.time().minus(since).compareTo(limit) < 0;
  }
}
