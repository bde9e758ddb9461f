package dev.troupe.starter.sagas;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.simulation.Simulation;
import dev.troupe.transactions.Transactions;
import dev.troupe.transactions.typedsaga.SagaFlow;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** One card network is down, so its charges hang in every attempt. The others take a second. */
@Tag("slow")
class HangingOrdersTest {
  private enum Card {
    GOOD,
    FAILS_ONCE,
    HANGS
  }

  private record Order(int number, Card card) {}

  private final SagaFlow<Order> flow = new SagaFlow<>("order", 1, Order.class);
  private final Map<Integer, Duration> shippedAt = new TreeMap<>();
  private final Set<Integer> hasFailed = new TreeSet<>();
  private Simulation sim;

  @ParameterizedTest
  @CsvSource({"40, 200, false", "60, 200, false", "40, 1000, false", "40, 200, true"})
  void ordersThatHangDoNotDelayTheOthers(
      int percentThatHang, int millisBetweenOrders, boolean hasBreak) {
    flow.step("charge", it -> charge(it.data())).leavingNothing();
    flow.step("ship", it -> shippedAt.put(it.data().number(), sim.time())).asPivot();
    var random = new SplittableRandom(1);
    var orders = new TreeMap<Duration, Order>();

    try (var running = start()) {
      for (int number = 0; number < 1_000; number++) {
        Card good = number % 10 == 0 ? Card.FAILS_ONCE : Card.GOOD;
        var order = new Order(number, random.nextInt(100) < percentThatHang ? Card.HANGS : good);
        orders.put(running.time(), order);
        running
            .node("n1")
            .call(
                "start", it -> Transactions.get(it).sagas(flow).start("o" + order.number(), order));
        // During a break only retries run, and all of them fail.
        boolean isBreak = hasBreak && number == 100;
        running.runFor(isBreak ? ofMinutes(10) : ofMillis(millisBetweenOrders));
      }
      running.runFor(ofMinutes(2));
    }

    assertThat(percentile90(orders, Card.GOOD)).isLessThan(ofSeconds(2));
    assertThat(percentile90(orders, Card.FAILS_ONCE)).isLessThan(ofSeconds(10));
  }

  private void charge(Order order) throws IOException, InterruptedException {
    Card card = order.card();
    Thread.sleep(card == Card.HANGS ? ofSeconds(30) : ofSeconds(1));
    if (card == Card.HANGS || (card == Card.FAILS_ONCE && hasFailed.add(order.number()))) {
      throw new IOException("read timed out");
    }
  }

  private Simulation start() {
    sim =
        Simulation.seeded(1)
            .config("include required(classpath(\"troupe.conf\"))")
            .config("troupe.voters = [n1]")
            .blockedAfter(ofMinutes(2))
            .nodes(1, node -> Behaviors.empty())
            .start();
    sim.node("n1").call("register", it -> Transactions.get(it).sagas(flow));
    return sim.eventually(ofMinutes(2), "a cluster", sim.cluster()::isWhole).runFor(ofSeconds(10));
  }

  /** Returns the time until shipping. An order that has not shipped counts as a day. */
  private Duration percentile90(Map<Duration, Order> orders, Card card) {
    List<Duration> times =
        orders.entrySet().stream()
            .filter(it -> it.getValue().card() == card)
            .map(
                it ->
                    shippedAt
                        .getOrDefault(it.getValue().number(), it.getKey().plusDays(1))
                        .minus(it.getKey()))
            .sorted()
            .toList();
    return times.get(times.size() * 9 / 10);
  }
}
