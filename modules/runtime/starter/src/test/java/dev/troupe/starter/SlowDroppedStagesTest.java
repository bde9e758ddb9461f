package dev.troupe.starter;

import static dev.troupe.transactions.saga.SagaStatus.COMPENSATED;
import static dev.troupe.transactions.saga.SagaStatus.COMPLETED;
import static dev.troupe.transactions.saga.SagaStatus.RUNNING;
import static java.time.Duration.ofDays;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.coordination.extension.CoordinationService;
import dev.troupe.transactions.Transactions;
import dev.troupe.transactions.typedsaga.Signal;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import org.apache.pekko.Done;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** How long an attempt waits for a stage that it has dropped. */
@Tag("slow")
class SlowDroppedStagesTest extends WalletFixture {
  @Test
  void nextStepWaitsForADroppedStageThatSucceeds() {
    var coordination = onNode(() -> CoordinationService.get(system));
    flow.step("pay", it -> coordination.callWithLock("lock", ofSeconds(5), lock -> paySlowly()))
        .asPivot();
    flow.step("ship", it -> calls.add("shipped"));

    assertThat(statusAfter(ofSeconds(10))).isEqualTo(COMPLETED);
    assertThat(calls).containsExactly("paid", "shipped");
  }

  @Test
  void droppedRunAwaitsOnlyTheStartOfItsSaga() {
    var children = sleepers();
    flow.step("spawn", it -> children.run("c1", 1L, ofDays(2)).thenRun(() -> {})).asPivot();

    assertThat(statusAfter(ofSeconds(5))).isEqualTo(COMPLETED);
    assertThat(await(() -> children.find("c1"))).isPresent();
  }

  @Test
  void droppedSignalForTheNextRoundOfItsOwnSagaDoesNotDeadlock() {
    var next = new Signal<>("next", Integer.class);
    var wait = flow.await(next, ofDays(1));
    flow.step(
            "work",
            it -> {
              if (it.round() == 1) {
                Transactions.get(system).sagas(flow).signal("o1", next, 2);
              }
            })
        .leavingNothing();
    flow.repeatFrom(wait, it -> it.round() == 1);
    await(() -> Transactions.get(system).sagas(flow).startWithSignal("o1", 1L, next, 1));

    assertThat(statusAfter(ofSeconds(10))).isEqualTo(COMPLETED);
  }

  @Test
  void droppedCancellationOfItsOwnSagaDoesNotDeadlock() {
    flow.step("quit", it -> Transactions.get(system).sagas(flow).cancel("o1", "test"))
        .leavingNothing();
    flow.sleep("wait", ofDays(1));

    assertThat(statusAfter(ofSeconds(10))).isEqualTo(COMPENSATED);
  }

  @Test
  void droppedStageThatFailsAfterMinutesIsNoSuccess() {
    var locks = onNode(() -> CoordinationService.get(system));
    var payment = new CompletableFuture<Done>();
    flow.step("pay", it -> locks.withLock("lock", ofSeconds(5), lock -> payment)).asPivot();
    assertThat(statusAfter(ofMinutes(3))).isEqualTo(RUNNING);

    onNode(() -> payment.completeExceptionally(new IOException("status 503")));

    assertThat(statusAfter(ofSeconds(10))).isEqualTo(RUNNING);
  }

  @Test
  void droppedWorkThatTakesLongIsNotRepeated() {
    var locks = onNode(() -> CoordinationService.get(system));
    var export = new CompletableFuture<Done>();
    flow.step(
            "export",
            it -> {
              calls.add("export");
              locks.withLock("lock", ofSeconds(5), lock -> export);
            })
        .asPivot();
    statusAfter(ofMinutes(15));

    onNode(() -> export.complete(Done.done()));

    assertThat(statusAfter(ofSeconds(10))).isEqualTo(COMPLETED);
    assertThat(calls).containsExactly("export");
  }
}
