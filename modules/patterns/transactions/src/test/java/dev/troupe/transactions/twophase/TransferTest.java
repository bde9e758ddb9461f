package dev.troupe.transactions.twophase;

import static dev.troupe.transactions.twophase.Tellers.order;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.ConfigFactory;
import dev.troupe.core.node.NodeId;
import dev.troupe.core.settings.SettingsException;
import dev.troupe.simulation.network.Latency;
import dev.troupe.simulation.network.LinkSettings;
import dev.troupe.transactions.twophase.TwoPhase.Order;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Single transfers, with retries and partitions. */
@Tag("slow")
class TransferTest {

  private static void end(Tellers bank, String name, Order... orders) {
    bank.begin("n4", name, List.of(orders));
    bank.sim.eventually(Duration.ofSeconds(60), name + " ends", () -> bank.ends.containsKey(name));
  }

  @Test
  void transactionIsAtomic() {
    try (var bank = new Tellers(1, event -> {})) {
      end(bank, "rent", order("n1", "ada", -300), order("n2", "bob", 300));
      assertThat(bank.done("rent")).isTrue();
      end(bank, "yacht", order("n1", "ada", -701), order("n2", "bob", 701));
      assertThat(bank.why("yacht")).isEqualTo("n1: {ada=-1} would be overdrawn");
      end(bank, "riddle", new Order(new NodeId("n1"), List.of("ada"), "much"));
      assertThat(bank.why("riddle")).contains("'much' cannot be done");
      end(bank, "abroad", order("n1", "ada", -1), order("n9", "zoe", 1));
      assertThat(bank.why("abroad")).isEqualTo("no answer from [n9]");
      var twice = List.of(order("n1", "ada", 1), order("n1", "eve", 1));
      assertThatThrownBy(() -> bank.nodes.get("n4").run("both", twice))
          .hasMessageContaining("one for each node");
      assertThat(bank.read()).containsExactly(700L, 1_300L, 1_000L);
    }
  }

  @Test
  void reusedNameIsNotTakenForARetry() {
    try (var bank = new Tellers(4, event -> {})) {
      var rent = List.of(order("n1", "ada", -300), order("n2", "bob", 300));
      end(bank, "rent", rent.toArray(Order[]::new));
      var again = bank.nodes.get("n3").run("rent", rent).toCompletableFuture();
      bank.sim.eventually(Duration.ofSeconds(60), "the same is done", again::isDone);
      assertThat(again.join()).isInstanceOf(TwoPhase.Committed.class);
      var more = List.of(order("n1", "ada", -400), order("n2", "bob", 400));
      var other = bank.nodes.get("n3").run("rent", more).toCompletableFuture();
      bank.sim.eventually(Duration.ofSeconds(60), "another is refused", other::isDone);
      assertThat(other.join())
          .isInstanceOfSatisfying(
              TwoPhase.Aborted.class, end -> assertThat(end.isNameTaken()).isTrue());
      assertThat(bank.read()).containsExactly(700L, 1_300L, 1_000L);
    }
  }

  @Test
  void retryWithAnExpiredTicketIsReportedAndNotExecuted() {
    try (var bank = new Tellers(5, event -> {}, "troupe.two-phase.decision-ttl = 5s")) {
      var rent = List.of(order("n1", "ada", -300), order("n2", "bob", 300));
      var ticket = await(bank, bank.nodes.get("n4").ticket());
      for (String node : List.of("n4", "n3")) {
        assertThat(await(bank, bank.nodes.get(node).run("rent", ticket, rent)))
            .isInstanceOf(TwoPhase.Committed.class);
      }
      bank.sim.runFor(Duration.ofSeconds(15));
      assertThat(await(bank, bank.nodes.get("n3").run("rent", ticket, rent)))
          .isInstanceOfSatisfying(
              TwoPhase.Unknown.class, it -> assertThat(it.isExpired()).isTrue());
      assertThat(bank.read()).containsExactly(700L, 1_300L, 1_000L);
    }
  }

  private static <T> T await(Tellers bank, CompletionStage<T> stage) {
    var future = stage.toCompletableFuture();
    bank.sim.eventually(Duration.ofSeconds(30), "a reply", future::isDone);
    return future.join();
  }

  /**
   * Two nodes coordinate the same transaction. One is slow, and starts a little earlier in each
   * round.
   */
  @Test
  void concurrentAttemptsCommitOnce() {
    var prepared = new ArrayList<String>();
    try (var bank =
        new Tellers(
            2,
            event -> {
              if (event.what().equals("transaction-promised")) {
                prepared.add(event.text("transaction"));
              }
            })) {
      var slow = LinkSettings.LOCAL_NETWORK.withLatency(Latency.fixed(Duration.ofMillis(50)));
      for (String other : Tellers.OWNERS) {
        bank.sim.network().link(new NodeId("n4"), new NodeId(other), slow);
      }
      int done = 0;
      for (int i = 0; i < 40; i++) {
        String name = "cent-" + i;
        var orders = List.of(order("n1", "ada", -1), order("n2", "bob", 1));
        bank.begin("n4", name, orders);
        bank.sim.runFor(Duration.ofMillis(2 * i));
        bank.begin("n3", name, orders);
        bank.sim.runFor(Duration.ofMillis(500));
        done += bank.done(name) ? 1 : 0;
      }
      assertThat(bank.read()).containsExactly(1_000L - done, 1_000L + done, 1_000L);
      assertThat(prepared)
          .as("both attempts were prepared")
          .isNotEqualTo(prepared.stream().distinct().toList());
    }
  }

  /** The coordinator is partitioned from all but the participant on its own node. */
  @Test
  void commitIsNotAnnouncedBeforeItIsDecided() {
    var cut = new ArrayList<Runnable>();
    try (var bank =
        new Tellers(
            3,
            event -> {
              if (event.what().equals("transaction-promised")) {
                cut.forEach(Runnable::run);
                cut.clear();
              }
            })) {
      bank.open("zoe", "n4");
      var here = List.of(new NodeId("n4"));
      var there = Stream.of("n1", "n2", "n3").map(NodeId::new).toList();
      cut.add(() -> bank.sim.network().partition(here, there));
      var doubts = new ArrayList<Map<String, List<String>>>();
      bank.sim.after(
          Duration.ofSeconds(9), () -> bank.nodes.get("n4").inDoubt().thenAccept(doubts::add));
      bank.sim.after(Duration.ofSeconds(10), bank.sim.network()::healAll);
      end(bank, "gift", order("n4", "zoe", -300), order("n1", "ada", 300));
      assertThat(bank.done("gift")).isFalse();
      bank.sim.runFor(Duration.ofSeconds(12));
      end(bank, "look", order("n4", "zoe", 0), order("n1", "ada", 0));
      assertThat(bank.ends.get("look").toString()).contains("{zoe=1000}", "{ada=1000}");
      assertThat(doubts).containsExactly(Map.of("gift", List.of("zoe")));
    }
  }

  @ParameterizedTest
  @CsvSource({
    "timeout = 0s, timeout",
    "in-doubt-after = 4s, in-doubt-after",
    "decision-ttl = 14s, decision-ttl",
    "max-decisions = 0, max-decisions",
    "snapshot-every = 1, snapshot-every"
  })
  void impossibleSettingIsNamed(String setting, String key) {
    var config =
        ConfigFactory.parseString("troupe.two-phase." + setting).withFallback(ConfigFactory.load());
    assertThatThrownBy(() -> TwoPhaseSettings.from(config))
        .isInstanceOf(SettingsException.class)
        .hasMessageStartingWith("troupe.two-phase." + key + " = ");
  }
}
