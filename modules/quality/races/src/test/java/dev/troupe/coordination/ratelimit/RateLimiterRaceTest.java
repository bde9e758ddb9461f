package dev.troupe.coordination.ratelimit;

import static dev.troupe.races.Races.expect;
import static dev.troupe.races.Races.explore;
import static dev.troupe.races.Races.inParallel;

import dev.troupe.coordination.Coordination;
import dev.troupe.core.live.LiveNode;
import dev.troupe.core.node.MonotonicClock;
import dev.troupe.core.trace.Trace;
import dev.troupe.races.FakeNode;
import dev.troupe.races.FakeRef;
import dev.troupe.races.FakeSystem;
import dev.troupe.races.Races.Action;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class RateLimiterRaceTest {

  /** Loads the settings before the model checker instruments that code. */
  @BeforeAll
  static void loadSettings() throws ReflectiveOperationException {
    FakeSystem.create().classicSystem();
  }

  @Test
  void concurrentLimitersShareOneClaimer() {
    explore(
        () -> {
          var system = FakeSystem.create();
          var coordination = coordination(system, () -> 0);
          Action start = () -> RateLimiter.start(coordination, "mail", 1);
          return inParallel(start, start)
              .then(() -> expect("actors", system.actors(), List.of("rate-limits")));
        });
  }

  @Test
  void lastPermitIsAcquiredOnce() {
    explore(
        () -> {
          var now = new AtomicLong();
          var coordination = coordination(FakeSystem.create(), now::get);
          var limiter = RateLimiter.start(coordination, "mail", 1);
          Buckets.of(coordination).setShare("mail", null, 1000);
          now.set(Duration.ofSeconds(1).toNanos());
          var permits = new AtomicInteger();
          Action acquire = () -> permits.addAndGet(limiter.tryAcquire() ? 1 : 0);
          return inParallel(acquire, acquire).then(() -> expect("permits", permits.get(), 1));
        });
  }

  private static Coordination coordination(FakeSystem system, MonotonicClock clock) {
    var node = new LiveNode(FakeNode.SILENT.id(), clock, null, null, Trace.none());
    return new Coordination(system, node, new FakeRef<>(), new FakeRef<>(), Duration.ZERO);
  }
}
