package dev.troupe.resilience.bulkhead;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.troupe.resilience.CallNotPermittedException;
import dev.troupe.resilience.SimulatedHost;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class BulkheadTest {

  private static final Duration LONG = Duration.ofMinutes(1);

  private final SimulatedHost host = new SimulatedHost("");
  private final Bulkhead bulkhead =
      host.there(
          system ->
              new Bulkhead("bank", new BulkheadSettings(2, 3, Duration.ofSeconds(1)), system));
  private int running;
  private int most;
  private int begun;

  @AfterEach
  void end() {
    host.close();
  }

  private CompletableFuture<String> call(Duration deadline, Duration takes) {
    return host.there(
        system ->
            bulkhead
                .call(
                    host.deadline(deadline),
                    left -> {
                      begun++;
                      most = Math.max(most, ++running);
                      return SimulatedHost.after(system, takes, "paid")
                          .whenComplete((answer, failure) -> running--);
                    })
                .toCompletableFuture());
  }

  @Test
  void concurrencyAndQueueAreLimited() {
    List<CompletableFuture<String>> calls = new ArrayList<>();
    for (int i = 0; i < 6; i++) {
      calls.add(call(LONG, Duration.ofMillis(400)));
    }
    assertThatThrownBy(() -> calls.get(5).getNow("waits"))
        .hasCauseInstanceOf(CallNotPermittedException.class)
        .hasMessageContaining("max-concurrent-calls");
    host.pass(Duration.ofSeconds(2));
    assertThat(calls.subList(0, 5))
        .allSatisfy(call -> assertThat(call).isCompletedWithValue("paid"));
    assertThat(most).isEqualTo(2);
    assertThat(bulkhead.availableConcurrentCalls()).isEqualTo(2);
  }

  @Test
  void queuedCallWaitsNoLongerThanItsLimitOrDeadline() {
    call(LONG, Duration.ofSeconds(10));
    call(LONG, Duration.ofSeconds(10));
    var hurried = call(Duration.ofMillis(300), Duration.ZERO);
    var patient = call(LONG, Duration.ZERO);
    host.pass(Duration.ofMillis(400));
    assertThat(hurried).isCompletedExceptionally();
    assertThat(patient).isNotDone();
    host.pass(Duration.ofSeconds(1));
    assertThat(patient).isCompletedExceptionally();
    for (int place = 1; place <= 3; place++) {
      assertThat(call(LONG, Duration.ZERO)).as("place %d is free again", place).isNotDone();
    }
    host.pass(Duration.ofSeconds(10));
    assertThat(begun).isEqualTo(2);
  }

  /** A permit that is not released is lost permanently. */
  @Test
  void everyOutcomeReleasesThePermit() {
    var random = new SplittableRandom(5);
    for (int i = 0; i < 300; i++) {
      switch (random.nextInt(5)) {
        case 0 -> call(LONG, Duration.ofMillis(random.nextInt(300)));
        case 1 ->
            host.there(
                system ->
                    bulkhead.call(
                        host.deadline(LONG),
                        left -> {
                          throw new IllegalStateException("cannot even be begun");
                        }));
        case 2 -> host.there(system -> bulkhead.call(host.deadline(LONG), left -> null));
        case 3 ->
            host.there(
                system ->
                    bulkhead.call(
                        host.deadline(LONG),
                        left -> {
                          throw new AssertionError("an error");
                        }));
        default ->
            host.there(
                system ->
                    bulkhead.call(
                        host.deadline(LONG),
                        left -> CompletableFuture.failedFuture(new IllegalStateException("no"))));
      }
      host.pass(Duration.ofMillis(random.nextInt(50)));
    }
    host.pass(LONG);
    assertThat(bulkhead.availableConcurrentCalls()).as("free permits after all calls").isEqualTo(2);
    assertThat(most).isEqualTo(2);
  }

  @Test
  void callThatOutlivesItsDeadlineReleasesItsPermitOnce() {
    var hanging = new CompletableFuture<String>();
    host.there(system -> bulkhead.call(host.deadline(Duration.ofSeconds(3)), left -> hanging));
    host.pass(Duration.ofSeconds(3));
    assertThat(bulkhead.availableConcurrentCalls()).isEqualTo(1);
    host.pass(Duration.ofSeconds(2));
    assertThat(bulkhead.availableConcurrentCalls()).isEqualTo(2);
    host.there(system -> hanging.complete("late"));
    assertThat(bulkhead.availableConcurrentCalls()).isEqualTo(2);
  }

  @Test
  void cancelledCallsReleaseTheirPermitsAndQueuedOnesNeverStart() {
    for (int i = 0; i < 4; i++) {
      var call = call(LONG, Duration.ofMillis(400));
      host.there(system -> call.cancel(true));
    }
    host.pass(Duration.ofSeconds(1));
    assertThat(begun).isEqualTo(2);
    assertThat(bulkhead.availableConcurrentCalls()).isEqualTo(2);
  }
}
