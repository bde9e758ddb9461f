package dev.troupe.starter.sagas;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.core.extension.Callbacks;
import dev.troupe.core.extension.UnavailableException;
import dev.troupe.transactions.Transactions;
import dev.troupe.transactions.typedsaga.SagaFlow;
import dev.troupe.transactions.typedsaga.Sagas;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Sagas under more load than a node or a provider can serve, in simulated time. */
@Tag("slow")
class SagaOverloadTest {
  private static final Duration TIMEOUT = ofSeconds(10);

  private final SagaFlow<Integer> flow = new SagaFlow<>("order", 1, Integer.class);
  private final Set<Integer> charged = new TreeSet<>();
  private final Set<Integer> rejected = new TreeSet<>();
  private Shop shop;
  private Sagas<Integer> orders;
  private int sent;
  private int answered;
  private int unknown;
  private long seed = 1;

  @AfterEach
  void rejectedCallsHadNoEffect() {
    try (var any = shop) {
      assertThat(rejected).noneMatch(charged::contains);
    }
  }

  private void start(int nodes) {
    flow.step("charge", it -> charged.add(it.data())).leavingNothing();
    shop = new Shop(seed, nodes, "shop.closed = on");
    shop.sim.nodes().forEach(node -> node.call("start", it -> Transactions.get(it).sagas(flow)));
    orders = shop.await(it -> CompletableFuture.completedStage(Transactions.get(it).sagas(flow)));
    shop.await(it -> orders.run("first", -1, ofMinutes(1)));
    shop.sim.runFor(ofSeconds(15));
  }

  private void startWithSlowCpu() {
    start(1);
    shop.sim.node("n1").slowCpu(Duration.ofNanos(500_000));
  }

  private void startWithFourStepsAndSlowCpu() {
    for (String step : List.of("reserve", "pack", "label")) {
      flow.step(step, it -> {}).leavingNothing();
    }
    startWithSlowCpu();
  }

  /** It serves 20 sagas a second. */
  private void startWithSlowProvider() {
    flow.step("reserve", it -> Thread.sleep(200)).withConcurrency(4).leavingNothing();
    start(1);
  }

  private CompletionStage<?> order(Duration timeout) {
    int number = sent++;
    return orders
        .run("o" + number, number, timeout)
        .handle(
            (saga, failure) -> {
              if (failure == null) {
                answered++;
              } else if (Callbacks.cause(failure) instanceof UnavailableException) {
                rejected.add(number);
              } else {
                unknown++;
              }
              return number;
            });
  }

  private void burst(int orders, Duration timeout) {
    shop.sim
        .node("n1")
        .call("burst", any -> IntStream.range(0, orders).forEach(it -> order(timeout)));
  }

  /** Returns the answers per second. */
  private double offer(int perSecond, int seconds) {
    int before = answered;
    for (int tick = 0; tick < 10 * seconds; tick++) {
      burst(perSecond / 10, TIMEOUT);
      shop.sim.runFor(ofMillis(100));
    }
    return (double) (answered - before) / seconds;
  }

  private int capacityWith64Clients() {
    var left = new AtomicInteger(1_000);
    shop.sim
        .node("n1")
        .call("clients", any -> IntStream.range(0, 64).forEach(it -> orderInTurn(left)));
    shop.sim.runFor(ofSeconds(5));
    int capacity = answered / 5;
    assertThat(left.getAndSet(0)).isPositive();
    return capacity;
  }

  private void orderInTurn(AtomicInteger left) {
    if (left.decrementAndGet() > 0) {
      var _ = order(TIMEOUT).thenRun(() -> orderInTurn(left));
    }
  }

  private int open() {
    return sent - answered - rejected.size() - unknown;
  }

  @Test
  void tenTimesTheCapacityIsAnsweredAtTheCapacity() {
    startWithSlowCpu();
    int capacity = capacityWith64Clients();

    assertThat(offer(10 * capacity, 20)).isGreaterThan(0.8 * capacity);
    assertThat(offer(10 * capacity, 10)).isGreaterThan(0.8 * capacity);

    shop.sim.eventually(ofSeconds(5), "an empty queue", () -> open() == 0);
    assertThat(shop.sim.log()).anyMatch(it -> it.contains("saga order gets more requests"));
    int before = rejected.size();
    burst(5 * capacity, TIMEOUT);
    shop.sim.runFor(TIMEOUT);
    assertThat(rejected.size() - before).as("rejections of a burst after the overload").isZero();
  }

  @ParameterizedTest
  @ValueSource(ints = {3, 10})
  void sagasOfSeveralStepsAreNotStartedFasterThanTheyFinish(int timesTheCapacity) {
    startWithFourStepsAndSlowCpu();
    int capacity = capacityWith64Clients();
    offer(timesTheCapacity * capacity, 30);

    assertThat(offer(timesTheCapacity * capacity, 30)).isGreaterThan(0.8 * capacity);
  }

  @Test
  void overloadAfterABatchIsRejectedInsteadOfTimingOut() {
    startWithFourStepsAndSlowCpu();
    int capacity = capacityWith64Clients();
    shop.sim.eventually(TIMEOUT, "an empty queue", () -> open() == 0);
    burst(400, ofMinutes(1));
    offer(100, 30);
    unknown = 0;

    assertThat(offer(100, 30)).isGreaterThan(0.8 * capacity);
    assertThat(unknown).as("unknown outcomes of 3,000 calls").isLessThan(150);
  }

  @Test
  void tenTimesTheCapacityOfAProviderIsAnsweredAtItsCapacity() {
    startWithSlowProvider();
    offer(200, 15);

    assertThat(offer(200, 10)).isGreaterThan(0.8 * 20);
    assertThat(unknown).isZero();
  }

  @ParameterizedTest
  @CsvSource({"500, 0, 1", "500, 0, 2", "500, 0, 3", "400, 10, 1", "400, 10, 2", "400, 10, 3"})
  void burstThatNeedsMostOfItsTimeoutCompletes(int calls, int laterCallsPerSecond, long seed) {
    this.seed = seed;
    startWithSlowCpu();

    burst(calls, TIMEOUT);
    offer(laterCallsPerSecond, 10);

    shop.sim.eventually(TIMEOUT, "an empty queue", () -> open() == 0);
    assertThat(answered).isEqualTo(sent);
  }

  @Test
  void burstOfSagasWithSeveralStepsCompletes() {
    startWithFourStepsAndSlowCpu();

    burst(900, ofMinutes(1));

    shop.sim.eventually(ofMinutes(1), "all answers", () -> answered == 900);
  }

  @Test
  void burstThatAProviderCanServeInTimeCompletes() {
    startWithSlowProvider();

    burst(1_000, ofMinutes(1));

    shop.sim.eventually(ofMinutes(1), "all answers", () -> answered == 1_000);
  }

  @Test
  void startsAreStoredHoweverLongTheyWaitForAProvider() {
    startWithSlowProvider();

    assertThat(shop.each(0, 1_500, (system, it) -> orders.start("o" + it, it))).hasSize(1_500);
  }

  @Test
  void startWhoseCallerHasLeftIsNotSent() {
    startWithSlowCpu();

    burst(2_000, ofSeconds(2));
    shop.sim.runFor(ofSeconds(30));

    assertThat(open()).isZero();
    assertThat(rejected).hasSizeGreaterThan(1_500);
  }

  @Test
  void silentShardsBlockNoOther() {
    start(3);
    shop.sim.node("n3").crash();
    shop.sim.runFor(ofSeconds(3)); // It may have led the journal.

    burst(1_500, ofMinutes(1));
    shop.sim.runFor(ofSeconds(1));

    assertThat(answered).isBetween(800, 1_200);
    shop.sim.eventually(ofMinutes(1), "all answers", () -> answered == 1_500);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void laterCallsDoNotOvertakeAStartThatIsQueuedOrLost(boolean isLost) {
    flow.await(Shop.APPROVAL, ofMinutes(5)).onlyIf(it -> it.data() >= 0);
    start(3);
    if (isLost) {
      shop.sim.node("n2").crash();
      shop.sim.after(ofSeconds(5), shop.sim.node("n2")::restart);
    }

    var calls = new ArrayList<CompletableFuture<?>>();
    shop.await(
        any -> {
          for (int number = 0; number < 300; number++) {
            String key = "o" + number;
            calls.add(orders.start(key, number).toCompletableFuture());
            CompletionStage<?> next =
                switch (number % 3) {
                  case 0 -> orders.signal(key, Shop.APPROVAL, true);
                  case 1 -> orders.cancel(key, "test");
                  default -> orders.find(key).thenApply(Optional::orElseThrow);
                };
            calls.add(next.toCompletableFuture());
          }
          return CompletableFuture.allOf(calls.toArray(CompletableFuture<?>[]::new))
              .thenApply(done -> true);
        });

    shop.sim.runFor(ofSeconds(1));
    assertThat(charged).hasSize(101);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void callDoesNotOvertakeTheDuplicateOfAWithdrawnStart(boolean stops) {
    flow.await(Shop.APPROVAL, ofMinutes(5)).onlyIf(it -> it.data() >= 0);
    start(1);

    var calls = new ArrayList<CompletableFuture<?>>();
    shop.await(
        any -> {
          for (int number = 0; number < 300; number++) {
            String key = "o" + number;
            var first = orders.start(key, number).toCompletableFuture();
            calls.add(orders.start(key, number).toCompletableFuture());
            first.cancel(false);
            CompletionStage<?> next =
                stops ? orders.stop(key, "test") : orders.signal(key, Shop.APPROVAL, true);
            calls.add(next.toCompletableFuture());
          }
          return CompletableFuture.allOf(calls.toArray(CompletableFuture<?>[]::new))
              .thenApply(done -> true);
        });

    shop.sim.runFor(ofSeconds(1));
    assertThat(charged).hasSize(stops ? 1 : 301);
  }

  @Test
  void peakOfRunsThatWaitOnlyBrieflyIsStored() {
    startWithSlowProvider();

    for (int second = 0; second < 5; second++) {
      burst(60, ofSeconds(2));
      shop.sim.runFor(ofSeconds(1));
    }

    assertThat(rejected).isEmpty();
    shop.sim.eventually(ofSeconds(20), "all charges", () -> charged.size() == 301);
  }

  @Test
  void callsBehindARunAreSentAtOnceAndInOrder() {
    flow.await(Shop.APPROVAL, ofMinutes(5)).onlyIf(it -> it.data() >= 0);
    start(1);

    shop.sim
        .node("n1")
        .call(
            "calls",
            any -> {
              for (int number = 0; number < 200; number++) {
                var unusedRun = order(TIMEOUT);
                var unusedCancellation = orders.cancel("o" + number, "test");
                var unusedSignal = orders.signal("o" + number, Shop.APPROVAL, true);
              }
            });

    shop.sim.eventually(ofMillis(900), "all outcomes", () -> answered == 200);
    assertThat(charged).containsOnly(-1);
  }
}
