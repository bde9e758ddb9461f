package dev.troupe.core.live;

import dev.troupe.core.node.MonotonicClock;
import dev.troupe.core.node.WallClock;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.apache.pekko.actor.Scheduler;
import org.apache.pekko.actor.typed.ActorSystem;

/** The time of Pekko's {@code ManualTime}. It uses reflection, since the testkit is optional. */
final class ManualClock implements MonotonicClock, WallClock {

  private static final String SCHEDULER = "org.apache.pekko.testkit.ExplicitlyTriggeredScheduler";

  private final Scheduler scheduler;
  private final Instant systemStart;

  private ManualClock(Scheduler scheduler, Instant systemStart) {
    this.scheduler = scheduler;
    this.systemStart = systemStart;
  }

  /** Returns the clock of the system's scheduler, or empty if that is not Pekko's manual one. */
  static Optional<ManualClock> of(ActorSystem<?> system) {
    Scheduler scheduler = system.classicSystem().scheduler();
    return scheduler.getClass().getName().equals(SCHEDULER)
        ? Optional.of(new ManualClock(scheduler, Instant.ofEpochMilli(system.startTime())))
        : Optional.empty();
  }

  @Override
  public Instant now() {
    return systemStart.plusNanos(nanos());
  }

  @Override
  public long nanos() {
    try {
      long millis = (long) scheduler.getClass().getMethod("currentTimeMs").invoke(scheduler);
      return TimeUnit.MILLISECONDS.toNanos(millis);
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException(
          "Cannot read the time of ManualTime in this version of Pekko: use ProtocolTestKit", e);
    }
  }
}
