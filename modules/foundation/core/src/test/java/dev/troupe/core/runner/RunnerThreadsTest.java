package dev.troupe.core.runner;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** What only the JVM's own threads can show. */
class RunnerThreadsTest {
  private static final Duration TIMEOUT = Duration.ofMinutes(1);
  private static final int MORE_THAN_CARRIERS = Runtime.getRuntime().availableProcessors() + 2;

  private final ActorTestKit kit = ActorTestKit.create();
  private final Runner runner = new Runner(kit.system(), "job", "test", CallLimit.NONE);
  private final CountDownLatch allStarted = new CountDownLatch(MORE_THAN_CARRIERS);

  @AfterEach
  void stop() {
    kit.shutdownTestKit();
  }

  private Call<Boolean> call(int item, Callable<Boolean> code) {
    return runner.call(new Attempt("" + item, "run", 1, TIMEOUT), code);
  }

  private void assertAllSucceed(Callable<Boolean> code) {
    for (var call :
        IntStream.range(0, MORE_THAN_CARRIERS).mapToObj(it -> call(it, code)).toList()) {
      assertThat(call.result()).succeedsWithin(TIMEOUT).isEqualTo(true);
    }
  }

  @Test
  void callWaitsForAnotherActionOfItsItem() {
    var payments = new Runner(kit.system(), "saga", "test", new CallLimit(1, 1, TIMEOUT));
    var charged = new CompletableFuture<Boolean>();
    var attempt = new Attempt("order", "pay", 1, TIMEOUT);
    payments.callAction("charge", attempt, () -> charged);

    assertThat(payments.callAction("refund", attempt, () -> charged).withdraw()).isTrue();
    var refund = payments.callAction("refund", attempt, () -> charged);
    charged.complete(true);
    assertThat(refund.result()).succeedsWithin(TIMEOUT);
  }

  @Test
  void threadsAreVirtualUnlessTheJdkPinsThem() {
    assertAllSucceed(
        () -> Thread.currentThread().isVirtual() == (Runtime.version().feature() >= 24));
  }

  @Test
  void callsThatBlockInSynchronizedMethodsDoNotStopOthers() {
    class Client {
      synchronized boolean send() throws InterruptedException {
        allStarted.countDown();
        return allStarted.await(30, TimeUnit.SECONDS);
      }
    }
    assertAllSucceed(() -> new Client().send());
  }

  @Test
  void callsThatComputeDoNotStopOthers() {
    assertAllSucceed(
        () -> {
          allStarted.countDown();
          while (allStarted.getCount() > 0 && !Thread.currentThread().isInterrupted()) {
            Thread.onSpinWait();
          }
          return allStarted.getCount() == 0;
        });
  }

  @Test
  void terminationInterruptsOpenCallsAndWithdrawsWaitingOnes() {
    var open = call(1, () -> allStarted.await(1, TimeUnit.HOURS));
    var waiting = call(1, () -> true);
    kit.shutdownTestKit();
    assertThat(open.result())
        .failsWithin(TIMEOUT)
        .withThrowableThat()
        .withRootCauseInstanceOf(InterruptedException.class);
    assertThat(waiting.result())
        .failsWithin(TIMEOUT)
        .withThrowableOfType(CancellationException.class);
  }
}
