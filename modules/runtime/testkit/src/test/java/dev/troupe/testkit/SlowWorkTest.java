package dev.troupe.testkit;

import static java.time.Duration.ofHours;
import static java.time.Duration.ofMinutes;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import com.typesafe.config.ConfigFactory;
import dev.troupe.coordination.extension.CoordinationService;
import dev.troupe.transactions.Transactions;
import dev.troupe.transactions.saga.SagaStatus;
import dev.troupe.transactions.saga.Step;
import dev.troupe.transactions.typedsaga.SagaFlow;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The kit's waits follow real time, so the work in these tests takes some. */
@Tag("slow")
class SlowWorkTest {
  private static final int CALLS = 25;

  private final AtomicInteger calls = new AtomicInteger();

  private static TroupeTestKit withTimeoutOfFourSeconds() {
    return TroupeTestKit.create(
        ConfigFactory.parseString("pekko.actor.testkit.typed.timefactor = 0.2"));
  }

  private int slowCall() throws InterruptedException {
    TimeUnit.MILLISECONDS.sleep(200);
    return calls.incrementAndGet();
  }

  @Test
  void skipOutlastsItsTimeoutWhileJobsFinish() {
    try (var troupe = withTimeoutOfFourSeconds()) {
      var chain = CoordinationService.get(troupe.system()).jobQueue("chain", String.class);
      chain.handle(
          it -> {
            if (slowCall() < CALLS) {
              chain.enqueue("next").toCompletableFuture().join();
            }
          });
      chain.enqueue("first").toCompletableFuture().join();

      troupe.skip(Duration.ZERO);

      assertThat(calls).hasValue(CALLS);
    }
  }

  @Test
  void skipOutlastsItsTimeoutWhileOneSlowStepRuns() {
    try (var troupe = withTimeoutOfFourSeconds()) {
      var flow = new SagaFlow<>("order", 1, String.class);
      flow.step(
              "charge",
              it -> {
                TimeUnit.SECONDS.sleep(7);
                calls.incrementAndGet();
              })
          .asPivot();
      Transactions.get(troupe.system()).sagas(flow).start("o1", "").toCompletableFuture().join();

      troupe.skip(ofMinutes(3));

      assertThat(calls).hasValue(1);
    }
  }

  /** The JDK's HTTP client waits like this. */
  @Test
  void skipOutlastsItsTimeoutWhileAStepAwaitsASlowFuture() {
    try (var troupe = withTimeoutOfFourSeconds()) {
      var later = CompletableFuture.delayedExecutor(7, TimeUnit.SECONDS);
      var flow = new SagaFlow<>("order", 1, String.class);
      flow.step("charge", it -> CompletableFuture.supplyAsync(calls::incrementAndGet, later).get())
          .asPivot();
      Transactions.get(troupe.system()).sagas(flow).start("o1", "").toCompletableFuture().join();

      troupe.skip(ofMinutes(3));

      assertThat(calls).hasValue(1);
    }
  }

  /** It has the default timeout, which no periodic message may extend. */
  @Test
  @Timeout(60)
  void skipOverABlockedStepFailsSoonAndShowsWhereItWaits() {
    try (var troupe = TroupeTestKit.create()) {
      var reply = new CountDownLatch(1);
      var flow = new SagaFlow<>("order", 1, String.class);
      flow.step("charge", it -> reply.await()).asPivot();
      troupe.await(Transactions.get(troupe.system()).sagas(flow).start("o1", ""));

      Throwable failure = catchThrowable(() -> troupe.skip(ofMinutes(3)));
      reply.countDown();

      assertThat(failure)
          .hasMessageContaining("for the step 'charge' of the saga order:o1.")
          .hasStackTraceContaining("CountDownLatch.await");
    }
  }

  @Test
  void waitForAStatusOutlastsItsTimeoutWhileStepsFinish() {
    try (var troupe = withTimeoutOfFourSeconds()) {
      var flow = new SagaFlow<>("order", 1, String.class);
      for (int step = 1; step <= CALLS; step++) {
        flow.step("step-" + step, it -> slowCall()).leavingNothing();
      }
      var orders = Transactions.get(troupe.system()).sagas(flow);
      orders.start("o1", "").toCompletableFuture().join();

      troupe.awaitStatus(orders, "o1", SagaStatus.COMPLETED);

      assertThat(calls).hasValue(CALLS);
    }
  }

  @Test
  void retryOfAJobThatFailsSlowlyDoesNotWaitForItsWorkersPause() {
    try (var troupe = withTimeoutOfFourSeconds()) {
      var mails = CoordinationService.get(troupe.system()).jobQueue("mails", String.class);
      mails.handle(
          it -> {
            if (calls.incrementAndGet() < 3) {
              TimeUnit.MILLISECONDS.sleep(1_500);
              throw new IllegalStateException("the provider did not reply");
            }
          });
      mails.enqueue("ada").toCompletableFuture().join();

      troupe.skip(ofHours(1));

      assertThat(calls).hasValue(3);
    }
  }

  @Test
  void unreadableJobWaitsForADeployWithoutHoldingUpASkip() {
    try (var troupe = TroupeTestKit.create()) {
      var service = CoordinationService.get(troupe.system());
      troupe.await(service.jobQueue("mails", String.class).enqueue("not a number"));
      service.jobQueue("mails", Integer.class).handle(it -> calls.incrementAndGet());
      troupe.skip(ofHours(1));
      assertThat(calls).hasValue(0);

      troupe.restart();
      CoordinationService.get(troupe.system())
          .jobQueue("mails", String.class)
          .handle(it -> calls.incrementAndGet());
      troupe.skip(Duration.ZERO);
      assertThat(calls).hasValue(1);
    }
  }

  @Test
  void participantThatStartsBetweenTwoSkipsIsCalledBeforeTheDeadline() {
    try (var troupe = TroupeTestKit.create()) {
      var transactions = Transactions.get(troupe.system());
      var flow = new SagaFlow<>("order", 1, String.class).deadline(ofHours(1));
      flow.step(Step.of("stock", "take").undoneBy("return"));
      flow.step("ship", it -> {}).asPivot();
      var orders = transactions.sagas(flow);
      troupe.await(orders.start("o1", "book"));
      troupe.skip(ofMinutes(1));
      troupe
          .actors()
          .createTestProbe()
          .awaitAssert(
              ofMinutes(1),
              () ->
                  assertThat(troupe.await(orders.find("o1")).orElseThrow().note())
                      .contains("no node runs"));
      troupe.await(orders.start("o2", "pen"));
      troupe.skip(ofMinutes(1));

      transactions
          .participant("stock", String.class, Integer.class)
          .statePer(item -> item, 1)
          .action("take", (count, item) -> count - 1)
          .compensation("return", (count, item) -> count + 1)
          .start();
      troupe.skip(ofHours(2));

      troupe.awaitStatus(orders, "o1", SagaStatus.COMPLETED);
      troupe.awaitStatus(orders, "o2", SagaStatus.COMPLETED);
    }
  }
}
