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

  /** Returns the system's monotonic clock, which by default is based on {@code System.nanoTime}. */
  public static MonotonicClock clock(ActorSystem<?> system) {
    return system
        .classicSystem() // The typed system parses its settings at each call.
        .settings()
        .setup()
        .get(ClockSetup.class)
        .map(setup -> setup.clock)
        .orElse(() -> System.nanoTime() - START);
  }
}
