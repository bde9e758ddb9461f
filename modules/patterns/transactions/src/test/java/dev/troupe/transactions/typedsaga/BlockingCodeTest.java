package dev.troupe.transactions.typedsaga;

import static java.time.Duration.ofSeconds;
import static java.util.concurrent.CompletableFuture.completedStage;
import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import dev.troupe.transactions.Transactions;
import dev.troupe.transactions.saga.SagaDefinition;
import dev.troupe.transactions.saga.Step;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiFunction;
import java.util.stream.IntStream;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Participants and services that block real threads. */
class BlockingCodeTest {

  private final CompletableFuture<Integer> released = new CompletableFuture<>();
  private ActorSystem<?> system;

  @BeforeEach
  void start(@TempDir Path folder) {
    var folders =
        Map.of(
            "troupe.journal.folder",
            folder + "/journal",
            "troupe.snapshot-store.folder",
            folder + "/snapshots");
    system =
        ActorSystem.create(
            Behaviors.empty(),
            "post",
            ConfigFactory.parseMap(folders).withFallback(ConfigFactory.defaultReference()));
  }

  @AfterEach
  void stop() {
    released.complete(1);
    system.terminate();
    system.getWhenTerminated().toCompletableFuture().join();
  }

  private SagaParticipant<Integer, Integer> counter(BiFunction<Integer, Integer, Integer> add) {
    return Transactions.get(system)
        .participant("counter", Integer.class, Integer.class)
        .statePer(any -> "sum", 0)
        .action("add", add)
        .start();
  }

  @Test
  void functionThatHangsHoldsUpNoOtherRequestAndAppliesOnceWhenItReturns() throws Exception {
    var counter = counter((sum, data) -> sum + (data % 20 == 0 ? released.join() : 1));
    var calls =
        IntStream.range(0, 100)
            .mapToObj(i -> counter.perform("k" + i, "add", i).toCompletableFuture())
            .toList();
    IntStream.range(0, 100).filter(i -> i % 20 != 0).forEach(i -> calls.get(i).join());
    assertThat(counter.state("sum").toCompletableFuture().get()).isEqualTo(95);
    released.complete(1);
    calls.forEach(CompletableFuture::join);
    assertThat(counter.state("sum").toCompletableFuture().get()).isEqualTo(100);
  }

  @Tag("slow")
  @Test
  void slowFunctionIsNotStarvedByFastOnesWithItsKey() throws Exception {
    var slowCalls = new AtomicInteger();
    var counter =
        counter(
            (sum, data) -> {
              if (data == 0) {
                slowCalls.incrementAndGet();
                new CompletableFuture<>().completeOnTimeout(0, 400, MILLISECONDS).join();
              }
              return sum + 1;
            });
    var slow = counter.perform("slow", "add", 0).toCompletableFuture();
    int fast = 0;
    while (!slow.isDone()) {
      counter.perform("k" + fast++, "add", 1).toCompletableFuture().join();
      assertThat(slowCalls).hasValueLessThan(6);
    }
    assertThat(counter.state("sum").toCompletableFuture().get()).isEqualTo(fast + 1);
  }

  @Test
  void serviceThatBlocksHoldsUpNoOtherSaga() {
    var blocked = new CompletableFuture<Integer>();
    var transactions = Transactions.get(system);
    transactions.service(
        "post",
        Integer.class,
        (call, data) -> completedStage(blocked.complete(data) ? released.join() : data));
    var sagas =
        transactions.sagas(
            Integer.class, SagaDefinition.named("mail", 1).pivot(Step.of("post", "send")).build());
    var first = sagas.run("k0", 0, ofSeconds(60)).toCompletableFuture();
    blocked.join();
    sagas.run("k1", 1, ofSeconds(10)).toCompletableFuture().join();
    assertThat(first).isNotDone();
    released.complete(1);
    first.join();
  }
}
