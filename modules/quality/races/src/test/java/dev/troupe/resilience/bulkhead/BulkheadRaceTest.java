package dev.troupe.resilience.bulkhead;

import static dev.troupe.races.Races.expect;
import static dev.troupe.races.Races.explore;
import static dev.troupe.races.Races.inParallel;

import dev.troupe.races.FakeSystem;
import dev.troupe.resilience.deadline.Deadline;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class BulkheadRaceTest {

  private static final BulkheadSettings ONE_PERMIT =
      new BulkheadSettings(1, 1, Duration.ofSeconds(1));
  private static final Deadline DEADLINE = Deadline.in(() -> 0, Duration.ofSeconds(10));

  @Test
  void callThatArrivesDuringAReleaseGetsThePermit() {
    explore(
        () -> {
          var bulkhead = new Bulkhead("bank", ONE_PERMIT, FakeSystem.create());
          var first = new CompletableFuture<String>();
          var calls = new AtomicInteger();
          bulkhead.call(DEADLINE, left -> first);
          return inParallel(
                  () -> first.complete("done"),
                  () ->
                      bulkhead.call(
                          DEADLINE,
                          left -> CompletableFuture.completedFuture(calls.incrementAndGet())))
              .then(
                  () -> {
                    expect("calls", calls.get(), 1);
                    expect("permits", bulkhead.availableConcurrentCalls(), 1);
                  });
        });
  }

  @Test
  void callThatCompletesAtItsTimeoutReleasesOnePermit() {
    explore(
        () -> {
          var system = FakeSystem.create();
          var bulkhead = new Bulkhead("bank", ONE_PERMIT, system);
          var call = new CompletableFuture<String>();
          bulkhead.call(DEADLINE, left -> call);
          return inParallel(() -> call.complete("done"), system::fireTimers)
              .then(() -> expect("permits", bulkhead.availableConcurrentCalls(), 1));
        });
  }
}
