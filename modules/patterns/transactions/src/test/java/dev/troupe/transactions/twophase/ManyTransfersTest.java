package dev.troupe.transactions.twophase;

import static dev.troupe.transactions.twophase.Tellers.order;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.core.node.NodeId;
import dev.troupe.transactions.twophase.TwoPhase.Order;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Transfers that reach a participant while it writes others. */
@Tag("slow")
class ManyTransfersTest {

  private static final int MANY = 150;

  /** The delay before a rejected client retries. */
  private static final Duration RETRY = Duration.ofSeconds(4);

  /** Starts concurrent transfers from accounts on n4, each to a different account. */
  private static long pay(Tellers bank, List<String> payers) {
    return pay(bank, payers, "cent-");
  }

  private static long pay(Tellers bank, List<String> payers, String coin) {
    for (int i = 0; i < MANY; i++) {
      var to = order("n2", "payee-" + i, 1);
      bank.begin("n3", coin + i, List.of(order("n4", payers.get(i), -1), to));
    }
    bank.sim.eventually(
        Duration.ofSeconds(60),
        "all end",
        () -> bank.ends.keySet().stream().filter(it -> it.startsWith(coin)).count() == MANY);
    bank.sim.runFor(Duration.ofSeconds(1)); // participants apply the decisions
    return IntStream.range(0, MANY).filter(i -> bank.done(coin + i)).count();
  }

  private static void open(Tellers bank, List<String> accounts) {
    var all = new Order(new NodeId("n4"), accounts, "10");
    bank.begin("n3", "open", List.of(all));
    bank.sim.eventually(Duration.ofSeconds(30), "accounts are there", () -> bank.done("open"));
  }

  @Test
  void concurrentTransfersShareWrites() {
    try (var bank = new Tellers(1, event -> {})) {
      var payers = IntStream.range(0, MANY).mapToObj(i -> "payer-" + i).toList();
      open(bank, payers);
      long before = bank.sim.node("n4").disk().operations();
      assertThat(pay(bank, payers)).isEqualTo(MANY);
      assertThat(bank.sim.node("n4").disk().operations() - before).isLessThan(MANY);
    }
  }

  @Test
  void transfersInOneBatchRespectEachOthersLocks() {
    try (var bank = new Tellers(1, event -> {})) {
      var couples = IntStream.range(0, MANY / 2).mapToObj(i -> "couple-" + i).toList();
      open(bank, couples);
      long done = pay(bank, couples.stream().flatMap(it -> Stream.of(it, it)).toList());
      bank.begin("n3", "look", List.of(new Order(new NodeId("n4"), couples, "0")));
      bank.sim.eventually(Duration.ofSeconds(60), "they look", () -> bank.done("look"));
      var balances = ((TwoPhase.Committed) bank.ends.get("look")).values().get(new NodeId("n4"));
      assertThat(balances.values().stream().mapToLong(Long::parseLong).sum())
          .isEqualTo(10L * couples.size() - done);
    }
  }

  /**
   * However many commit between two ticks; otherwise the group's state would grow without bound.
   */
  @ParameterizedTest
  @ValueSource(ints = {0, 1})
  void allCommitsAreAcknowledgedAndExpire(int featureLevel) {
    String forgetful =
        "troupe.two-phase { in-doubt-after = 20s, decision-ttl = 4s, max-decisions = 40 }\n"
            + "troupe.replicated-log.max-feature-level = "
            + featureLevel;
    try (var bank = new Tellers(1, event -> {}, forgetful)) {
      var payers = IntStream.range(0, MANY).mapToObj(i -> "payer-" + i).toList();
      open(bank, payers);
      assertThat(pay(bank, payers)).isEqualTo(MANY);
      // One tick, and one TTL after it.
      var then = Duration.ofSeconds(30);
      bank.sim.runFor(then.minus(bank.sim.time()));
      assertThat(pay(bank, payers, "dime-")).isEqualTo(MANY);
      assertThat(bank.sim.time().minus(then)).as("none was refused").isLessThan(RETRY);
    }
  }
}
