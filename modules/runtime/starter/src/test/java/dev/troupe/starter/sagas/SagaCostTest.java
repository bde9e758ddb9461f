package dev.troupe.starter.sagas;

import static java.time.Duration.ofDays;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.core.extension.UnavailableException;
import dev.troupe.transactions.Transactions;
import dev.troupe.transactions.saga.SagaStatus;
import dev.troupe.transactions.saga.Step;
import dev.troupe.transactions.typedsaga.SagaFlow;
import dev.troupe.transactions.typedsaga.Sagas;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.apache.pekko.Done;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Budgets for one operation on one node. They are counts in the simulation, so they do not depend
 * on the machine.
 */
@Tag("slow")
@Tag("sweep")
class SagaCostTest {
  private static final int SAMPLE = 200;

  private record Cost(double commits, double messages, double logBytes) {
    void isAtMost(double maxCommits, double maxMessages, double maxLogBytes) {
      assertThat(commits).as("commits").isLessThanOrEqualTo(maxCommits);
      assertThat(messages).as("messages").isPositive().isLessThanOrEqualTo(maxMessages);
      assertThat(logBytes).as("bytes of log").isLessThanOrEqualTo(maxLogBytes);
    }
  }

  private final Shop shop = new Shop(1, 1, "shop.closed = on, troupe.saga.shards = 1");

  @AfterEach
  void close() {
    shop.close();
  }

  private static String uuid(int number) {
    return UUID.nameUUIDFromBytes(Integer.toString(number).getBytes(StandardCharsets.UTF_8))
        .toString();
  }

  /** Makes one request at a time, so that none shares a write. */
  private Cost costOf(int first, IntFunction<CompletionStage<?>> request) {
    var counts = new TreeMap<>(Map.of("force", 0.0, "message", 0.0, "append", 0.0));
    shop.sim
        .trace()
        .listen(
            it -> {
              boolean isLog = it.kind().equals("disk") && it.subject().contains("/journal/");
              if (it.kind().equals("message")) {
                counts.merge("message", 1.0, Double::sum);
              } else if (isLog && it.what().startsWith("force")) {
                counts.merge("force", 1.0, Double::sum);
              } else if (isLog && it.what().equals("append")) {
                counts.merge(
                    "append",
                    Double.valueOf(it.subject().substring(it.subject().lastIndexOf(' '))),
                    Double::sum);
              }
            });
    shop.await(
        system -> {
          CompletionStage<Done> all = CompletableFuture.completedStage(Done.done());
          for (int number : IntStream.range(first, first + SAMPLE).toArray()) {
            all = all.thenCompose(done -> request.apply(number).thenApply(any -> done));
          }
          return all;
        });
    shop.sim
        .runFor(ofMillis(50))
        .trace()
        .listen(null); // Includes a write that follows the last reply.
    return new Cost(
        counts.get("force") / SAMPLE,
        counts.get("message") / SAMPLE,
        counts.get("append") / SAMPLE);
  }

  private <T> Sagas<T> start(SagaFlow<T> flow) {
    return shop.await(it -> CompletableFuture.completedStage(Transactions.get(it).sagas(flow)));
  }

  @Test
  void sagaOfThreeStepsTakesFourCommitsAndStoresItsDataTwice() {
    var flow = new SagaFlow<>("order", 1, String.class);
    List.of("reserve", "charge", "ship")
        .forEach(it -> flow.step(Step.of("service", it).leavingNothing()));
    shop.sim
        .node("n1")
        .call(
            "serve",
            it ->
                Transactions.get(it)
                    .service(
                        "service",
                        String.class,
                        (call, data) -> CompletableFuture.completedStage(data)));
    var sagas = start(flow);
    shop.each(0, 100, (system, it) -> sagas.run(uuid(it), "", ofMinutes(1)));
    Cost small = costOf(1_000, it -> sagas.run(uuid(it), "", ofMinutes(1)));
    assertThat(small.commits()).isGreaterThanOrEqualTo(4);
    small.isAtMost(4.1, 110, 2_600);
    costOf(2_000, it -> sagas.run(uuid(it), uuid(it).repeat(50), ofMinutes(1)))
        .isAtMost(4.1, 110, small.logBytes() + 2.2 * 1_800);
    costOf(1_000, it -> sagas.run(uuid(it), "", ofMinutes(1))).isAtMost(0, 20, 0);
  }

  @Test
  void waitingSagasMakeNoRequestDearerAndAReadWritesNothing() {
    var flow = new SagaFlow<>("order", 1, Integer.class);
    flow.await(Shop.APPROVAL, ofDays(30));
    var sagas = start(flow);
    shop.each(0, 3_000, (system, it) -> sagas.start(uuid(it), it));
    costOf(3_000, it -> sagas.start(uuid(it), it)).isAtMost(1.1, 30, 1_200);
    shop.sim.runFor(ofSeconds(1));
    costOf(0, it -> sagas.find(uuid(it))).isAtMost(0, 9, 0);
    costOf(0, it -> sagas.signal(uuid(it), Shop.APPROVAL, true)).isAtMost(2.1, 55, 1_900);
  }

  @Test
  void burstOnASlowNodeIsNotBuriedUnderItsResends() {
    var flow = new SagaFlow<>("order", 1, Integer.class);
    flow.step(Step.of("stock", "take")).asPivot();
    shop.restartAfter(ofSeconds(1), "troupe.saga.shards = 16");
    shop.sim.node("n1").call("serve", Shop::stock);
    var sagas = start(flow);
    shop.sim.runFor(ofSeconds(5)).node("n1").slowCpu(Duration.ofNanos(200_000));
    var statuses = new ArrayList<Object>();
    for (int number : IntStream.range(0, 3_000).toArray()) {
      shop.sim
          .node("n1")
          .call(
              "run",
              it ->
                  sagas
                      .run(uuid(number), 0, ofMinutes(1))
                      .handle(
                          (saga, failure) ->
                              statuses.add(failure == null ? saga.status() : failure.getClass())));
    }
    shop.sim.eventually(ofMinutes(2), "all replies", () -> statuses.size() == 3_000);
    assertThat(Set.copyOf(statuses)).containsOnly(SagaStatus.COMPLETED);
  }

  @Test
  void startsBeyondTheLimitAreRejectedAtOnceAndHaveNoEffect() {
    shop.restartAfter(ofSeconds(1), "shop.closed = off, troupe.saga.max-pending-starts = 10");
    var starts = new ArrayList<CompletableFuture<Done>>();
    shop.sim
        .node("n1")
        .call(
            "burst",
            system -> {
              IntStream.range(0, 15)
                  .forEach(
                      it ->
                          starts.add(
                              shop.orders(system).start(Shop.key(it), it).toCompletableFuture()));
              assertThat(starts.subList(10, 15))
                  .allMatch(it -> it.exceptionNow() instanceof UnavailableException);
            });
    shop.sim.runFor(ofSeconds(1));
    assertThat(shop.statuses(0, 15)).hasSize(10);

    shop.place(10, 20);
    assertThat(shop.statuses(0, 20)).hasSize(20);
  }
}
