package dev.troupe.simulation;

import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.troupe.core.runner.Attempt;
import dev.troupe.core.runner.CallLimit;
import dev.troupe.core.runner.Runner;
import dev.troupe.simulation.guard.Guard;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Phaser;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.japi.function.Effect;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The runner's calls, which block in simulated time. */
class BlockingCallsTest {
  private final List<String> log = new ArrayList<>();
  private Simulation sim;
  private Runner runner;

  /** The agent cannot rewrite the method references of a test that is already running. */
  @BeforeAll
  static void installAgent() {
    Guard.install();
  }

  private Simulation start(SimulationBuilder builder, CallLimit limit) {
    sim = builder.node("n1", node -> Behaviors.empty()).start();
    sim.node("n1").call("create", it -> runner = new Runner(it, "job", "test", limit));
    return sim.runFor(Duration.ofMillis(100));
  }

  private Simulation start(CallLimit limit) {
    return start(Simulation.seeded(1), limit);
  }

  private void note(String what) {
    log.add(what + " at " + sim.time().toSeconds());
  }

  private void call(String item, Effect code) {
    sim.node("n1")
        .call(
            "call",
            it -> {
              var call =
                  runner.call(
                      new Attempt(item, "run", 1, ofSeconds(10)),
                      () -> {
                        code.apply();
                        return item;
                      });
              call.result()
                  .whenComplete(
                      (value, e) ->
                          note(e == null ? value : item + " " + e.getClass().getSimpleName()));
              call.onSuccessAfterAbandonment(value -> note("late " + value));
            });
    sim.runFor(Duration.ofMillis(1));
  }

  @Test
  void waitsTakeSimulatedTime() {
    try (var running = start(CallLimit.NONE)) {
      var future = new CompletableFuture<String>();
      var latch = new CountDownLatch(1);
      var semaphore = new Semaphore(0);
      var queue = new LinkedBlockingQueue<String>();
      call("future", future::get);
      call("latch", latch::await);
      call("semaphore", () -> semaphore.acquire());
      call("queue", queue::take);
      call("timed", () -> new CompletableFuture<>().get(7, TimeUnit.SECONDS));
      call(
          "sleeper",
          () -> {
            for (Effect next :
                List.<Effect>of(
                    () -> future.complete(""),
                    latch::countDown,
                    semaphore::release,
                    () -> queue.put(""))) {
              next.apply();
              Thread.sleep(1_000);
            }
          });
      running.runFor(ofMinutes(1));
    }
    assertThat(log)
        .containsExactly(
            "future at 0",
            "latch at 1",
            "semaphore at 2",
            "queue at 3",
            "sleeper at 4",
            "timed TimeoutException at 7");
  }

  @Test
  void waitingForAPermitUsesNoneOfTheTimeout() {
    try (var running = start(CallLimit.strict(1))) {
      call("a", () -> TimeUnit.SECONDS.sleep(9));
      call("b", () -> TimeUnit.SECONDS.sleep(9));
      call("c", () -> TimeUnit.SECONDS.sleep(11));
      running.runFor(ofMinutes(1));
    }
    assertThat(log).containsExactly("a at 9", "b at 18", "c TimeoutException at 28");
  }

  @Test
  void callThatIgnoresItsTimeoutHoldsItsItemUntilItIsAbandoned() {
    try (var running = start(CallLimit.NONE)) {
      var reply = new CompletableFuture<String>();
      call("a", reply::join);
      call("a", () -> {});
      running.after(ofSeconds(700), () -> reply.complete(""));
      running.runFor(ofMinutes(20));
    }
    assertThat(log).containsExactly("a TimeoutException at 610", "a at 610", "late a at 700");
  }

  @Test
  void crashUnwindsBlockedCallsWithoutContinuingThem() {
    var effects = new ArrayList<String>();
    try (var running = start(CallLimit.NONE)) {
      call(
          "a",
          () -> {
            try (AutoCloseable connection = () -> effects.add("closed")) {
              Thread.sleep(ofSeconds(5));
              effects.add("committed");
            }
          });
      running.node("n1").kill();
      running.runFor(ofMinutes(1));
      assertThat(effects).containsExactly("closed");
      assertThat(log).as("outcomes that a dead node reported").isEmpty();
    }
  }

  @Test
  void seedDecidesWhichCallGetsALock() {
    assertThat(contend(1)).hasSize(8).isEqualTo(contend(1)).isNotEqualTo(contend(2));
  }

  private List<String> contend(long seed) {
    log.clear();
    try (var running = start(Simulation.seeded(seed), CallLimit.NONE)) {
      var lock = new ReentrantLock();
      for (int i = 0; i < 8; i++) {
        call(
            "item" + i,
            () -> {
              lock.lock();
              try {
                Thread.sleep(ofSeconds(1));
              } finally {
                lock.unlock();
              }
            });
      }
      running.runFor(ofMinutes(1));
    }
    return List.copyOf(log);
  }

  @Tag("slow")
  @Test
  void waitThatIsNotSimulatedFailsTheRun() {
    try (var running = start(Simulation.seeded(1).blockedAfter(ofSeconds(1)), CallLimit.NONE)) {
      assertThatThrownBy(() -> call("a", () -> new Phaser(1).awaitAdvanceInterruptibly(0)))
          .hasMessageContainingAll("cannot suspend this wait", "BlockingCallsTest");
    }
  }
}
