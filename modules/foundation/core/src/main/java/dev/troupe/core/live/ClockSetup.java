package dev.troupe.core.live;

import dev.troupe.core.node.MonotonicClock;
import org.apache.pekko.actor.setup.Setup;
import org.apache.pekko.actor.typed.ActorSystem;

/** Supplies the monotonic clock of an actor system. The simulation uses it for virtual time. */
public final class ClockSetup extends Setup {

  private static final long START = System.nanoTime();

  private final MonotonicClock clock;

  public ClockSetup(MonotonicClock clock) {
    this.clock = clock;
  }

  /**
   * Returns the system's monotonic clock. By default it is based on {@code System.nanoTime}, or on
   * Pekko's {@code ManualTime} if the system has that.
   */
  public static MonotonicClock clock(ActorSystem<?> system) {
    return system
        .classicSystem() // The typed system parses its settings at each call.
        .settings()
        .setup()
        .get(ClockSetup.class)
        .map(setup -> setup.clock)
        .or(() -> ManualClock.of(system))
        .orElse(() -> System.nanoTime() - START);
  }
}
