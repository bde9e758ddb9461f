package dev.troupe.core.runner;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.ConfigFactory;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What only the JVM's own threads can show. */
class RunnerThreadsTest {
  private static final Duration TIMEOUT = Duration.ofMinutes(1);

  private final ActorTestKit kit = ActorTestKit.create();
  private final Runner runner = new Runner(kit.system(), "job", "test", CallLimit.NONE);

  @AfterEach
  void stop() {
    kit.shutdownTestKit();
  }

  private Call<Boolean> call(int item, Callable<Boolean> code) {
    return runner.call(new Attempt("" + item, "run", 1, TIMEOUT), code);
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

  /** On a virtual thread, the interrupt would close the socket while the server goes on working. */
  @ParameterizedTest
  @ValueSource(strings = {"auto", "platform"})
  void interruptedCallStillAwaitsTheReplyOfItsServer(String threads) throws IOException {
    var node = ActorTestKit.create(ConfigFactory.parseString("troupe.calls.threads = " + threads));
    try (var server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
        var client = new Socket(server.getInetAddress(), server.getLocalPort());
        var session = server.accept()) {
      client.setSoTimeout(50);
      var queries = new Runner(node.system(), "job", "query", CallLimit.strict(1));
      var call =
          queries.call(
              new Attempt("1", "run", 1, Duration.ofMillis(1)),
              () -> {
                while (!Thread.currentThread().isInterrupted()) {
                  LockSupport.park();
                }
                assertThatThrownBy(client.getInputStream()::read)
                    .isInstanceOf(SocketTimeoutException.class);
                client.setSoTimeout(0);
                session.getOutputStream().write(42);
                return client.getInputStream().read();
              });

      assertThat(call.result()).succeedsWithin(TIMEOUT).isEqualTo(42);
    } finally {
      node.shutdownTestKit();
    }
  }

  @Test
  void callsThatComputeOnVirtualThreadsDoNotStopOthers() throws InterruptedException {
    int moreThanCarriers = Runtime.getRuntime().availableProcessors() + 2;
    var allStarted = new CountDownLatch(moreThanCarriers);
    var node = ActorTestKit.create(ConfigFactory.parseString("troupe.calls.threads = virtual"));
    try {
      var jobs = new Runner(node.system(), "job", "compute", CallLimit.NONE);
      for (int i = 0; i < moreThanCarriers; i++) {
        jobs.call(
            new Attempt("" + i, "run", 1, TIMEOUT),
            () -> {
              allStarted.countDown();
              while (allStarted.getCount() > 0 && !Thread.currentThread().isInterrupted()) {
                Thread.onSpinWait();
              }
              return true;
            });
      }

      assertThat(allStarted.await(30, TimeUnit.SECONDS)).isTrue();
    } finally {
      node.shutdownTestKit();
    }
  }

  @Test
  void terminationInterruptsOpenCallsAndWithdrawsWaitingOnes() {
    var open = call(1, () -> new CountDownLatch(1).await(1, TimeUnit.HOURS));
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
