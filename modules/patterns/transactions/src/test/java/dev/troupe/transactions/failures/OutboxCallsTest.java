package dev.troupe.transactions.failures;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static java.util.concurrent.CompletableFuture.completedStage;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.transactions.Transactions;
import dev.troupe.transactions.failures.Application.Sale;
import dev.troupe.transactions.outbox.Message;
import dev.troupe.transactions.outbox.Outbox;
import dev.troupe.transactions.outbox.OutboxBuilder;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.apache.pekko.actor.typed.ActorSystem;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** An outbox whose handler or map blocks, hangs or succeeds late. */
@Tag("slow")
class OutboxCallsTest {
  private final List<String> started = new ArrayList<>();
  private final CompletableFuture<String> reply = new CompletableFuture<>();
  private Application<Outbox> app;

  @AfterEach
  void close() {
    app.close();
  }

  private void start(int nodes, String settings, Function<OutboxBuilder<Sale>, Outbox> build) {
    app =
        new Application<>(
            nodes, settings, it -> build.apply(Transactions.get(it).outbox("sales", Sale.class)));
  }

  private CompletionStage<?> send(Message message, Sale sale) {
    started.add(sale.item());
    return sale.item().equals("slow") ? reply : completedStage(sale);
  }

  private void replyAndExpectSent(int messages) {
    app.sim.node("n1").call("reply", system -> reply.complete("done"));
    app.sim.runFor(ofSeconds(20));
    assertThat(app.ask(Outbox::status))
        .isEqualTo(new Outbox.Status(messages, 0, 0, Duration.ZERO, 0, Optional.empty()));
  }

  private void sellSlowItems(int customers) {
    IntStream.range(0, customers).forEach(i -> app.sell("c" + i, List.of("slow")));
  }

  @Test
  void blockingHandlersRunUpToMaxInFlightAndMayTakeAMinute() {
    start(
        1,
        "troupe.outbox.max-in-flight = 16",
        it -> it.handle((message, sale) -> send(message, sale).toCompletableFuture().get()));
    sellSlowItems(20);
    app.sim.runFor(ofMillis(400));
    assertThat(started).hasSize(16);
    app.sim.runFor(ofMinutes(1));
    assertThat(started).hasSize(16);
    replyAndExpectSent(20);
    assertThat(started).hasSize(20);
  }

  @Test
  void handlerThatReturnsAStageIsCalledOneAtATimeUnlessItBlocks() {
    start(
        1,
        "",
        it ->
            it.forEach(
                (message, sale) ->
                    completedStage(send(message, sale).toCompletableFuture().join())));
    sellSlowItems(3);
    app.sim.runFor(ofMillis(400));
    assertThat(started).hasSize(1);
    app.sim.runFor(ofMillis(500));
    assertThat(started).hasSize(2);
    replyAndExpectSent(3);
  }

  @Test
  void blockingMapHoldsUpOnlyItsKeyAndKeepsItsOrder() {
    var mapped = new ArrayList<String>();
    Function<Sale, Sale> map =
        sale -> {
          mapped.add(sale.item().equals("slow") ? reply.join() : sale.item());
          return sale.item().equals("skip") ? null : sale;
        };
    start(1, "", it -> it.map(Sale.class, map).forEach(this::send));
    app.sell("ada", "slow", "skip", "tea");
    app.sell("bob", "skip", "jam");
    assertThat(started).containsExactly("jam");
    replyAndExpectSent(3);
    assertThat(started).containsExactly("jam", "slow", "tea");
    assertThat(mapped).containsExactly("skip", "jam", "done", "skip", "tea");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void messagesBehindAHangingCallDoNotFillTheMemory(boolean isInMap) {
    Function<Sale, Sale> map =
        sale -> isInMap && sale.item().equals("slow") ? new Sale(reply.join()) : sale;
    start(1, "troupe.outbox.max-waiting = 3", it -> it.map(Sale.class, map).forEach(this::send));
    app.sell("ada", "slow", "1", "2", "3", "4");
    app.sell("bob", "jam");
    app.sim.eventually(ofSeconds(15), "the other key", () -> started.contains("jam"));
    replyAndExpectSent(6);
    assertThat(started).hasSize(6).endsWith("1", "2", "3", "4");
  }

  @ParameterizedTest
  @CsvSource({"1, 1", "1, 2", "3, 4"})
  void successAfterAbandonmentAcknowledgesTheDeadLetter(int nodes, int workers) {
    start(
        nodes,
        "troupe { outbox { timeout = 1s, max-attempts = 1 }, calls.abandon-after = 1s }",
        it -> it.workers(workers).forEach(this::send));
    app.sell("ada", "slow", "tea");
    app.sim.runFor(ofSeconds(3));
    assertThat(app.ask(Outbox::deadLetters)).hasSize(1);
    replyAndExpectSent(2);
    assertThat(started).containsExactly("slow", "tea");
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 3})
  void rollingRestartRepeatsNoSlowSend(int workers) {
    String drain =
        """
        pekko.coordinated-shutdown.phases {
          troupe-drain { timeout = 40s, depends-on = [service-requests-done] }
          service-stop.depends-on = [troupe-drain]
        }
        """;
    Function<ActorSystem<?>, Outbox> build =
        it ->
            Transactions.get(it)
                .outbox("sales", Sale.class)
                .workers(workers)
                .handle(
                    (message, sale) -> {
                      started.add(message.uniqueId());
                      Thread.sleep(ofSeconds(30));
                    });
    app = new Application<>(3, drain, build);
    List.of("a", "b", "c").forEach(it -> app.sell(it, "1", "2", "3"));
    app.deploy(build);
    app.sim.runFor(ofSeconds(10));
    replyAndExpectSent(9);
    assertThat(started).hasSize(9);
  }
}
