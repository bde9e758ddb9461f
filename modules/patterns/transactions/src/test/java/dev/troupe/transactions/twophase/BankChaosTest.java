package dev.troupe.transactions.twophase;

import static dev.troupe.transactions.twophase.Tellers.order;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.simulation.Nemesis;
import dev.troupe.simulation.junit.SimulationTest;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;

/** Under all kinds of fault, each transfer is applied once on both sides, or not at all. */
@Tag("sweep")
class BankChaosTest {

  private static final List<String> OWNERS = List.of("ada", "bob", "eve");

  @Tag("slow")
  @SimulationTest(
      seeds = 12,
      mustReach = {"crash", "unknown", "transaction-in-doubt", "done", "not done"})
  void eachTransferIsDoneOnBothSidesOrOnNone(long seed) {
    var random = new Random(seed);
    long[] balances = {Tellers.EACH, Tellers.EACH, Tellers.EACH};
    try (var bank = new Tellers(seed, event -> {})) {
      var sim = bank.sim;
      sim.nemesis(
          Nemesis.chaos()
              .every(Duration.ofSeconds(4))
              .lasting(Duration.ofSeconds(2))
              .until(Duration.ofSeconds(20)));
      int[] from = new int[30];
      for (int i = 0; i < from.length; i++) {
        from[i] = random.nextInt(3);
        int to = (from[i] + 1) % 3;
        bank.begin(
            "n" + (1 + random.nextInt(4)),
            "transfer-" + i,
            List.of(
                order(Tellers.OWNERS.get(from[i]), OWNERS.get(from[i]), -(i + 1)),
                order(Tellers.OWNERS.get(to), OWNERS.get(to), i + 1)));
        sim.runFor(Duration.ofMillis(random.nextInt(1_000)));
        if (i % 5 == 0) {
          bank.readOnce();
        }
      }
      sim.eventually(
          Duration.ofMinutes(3),
          "every transfer has an end",
          () -> bank.ends.keySet().stream().filter(it -> it.startsWith("tr")).count() == 30);
      for (int i = 0; i < from.length; i++) {
        boolean done = bank.done("transfer-" + i);
        sim.reached(done ? "done" : "not done");
        if (done) {
          balances[from[i]] -= i + 1;
          balances[(from[i] + 1) % 3] += i + 1;
        }
      }
      assertThat(bank.read()).containsExactly(balances[0], balances[1], balances[2]);
      bank.check();
    }
  }
}
