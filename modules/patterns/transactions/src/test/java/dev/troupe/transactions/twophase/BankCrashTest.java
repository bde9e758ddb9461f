package dev.troupe.transactions.twophase;

import static dev.troupe.transactions.twophase.Tellers.order;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.core.trace.TraceEvent;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Runs one transfer from n1 to n2, coordinated by n4, and crashes each node at every point: after
 * each trace event, before anything is sent, and at each disk write.
 */
@Execution(ExecutionMode.CONCURRENT) // each crash is a simulation of its own
@Tag("sweep")
class BankCrashTest {

  private static final Duration DOWN = Duration.ofSeconds(1);

  /** One transfer during which the node crashes. */
  private static final class Run {
    final String node;
    final Tellers bank;
    int reportsLeft = -1;
    String crashedAt = "nothing";

    Run(String node, long seed) {
      this.node = node;
      this.bank = new Tellers(seed, this::reported);
    }

    void reported(TraceEvent event) {
      if (event.node().equals(node)
          && event.what().startsWith("transaction-")
          && --reportsLeft == 0) {
        crashedAt = event.what();
        bank.sim.node(node).crash();
      }
    }

    boolean comesBack() {
      if (!bank.sim.node(node).isUp() && !crashedAt.endsWith(", back")) {
        crashedAt += ", back";
        bank.sim.after(DOWN, bank.sim.node(node)::restart);
      }
      return true;
    }

    /** Whether the node has crashed. */
    boolean play() {
      bank.sim.always("who is down comes back", this::comesBack);
      bank.begin("n4", "rent", List.of(order("n1", "ada", -300), order("n2", "bob", 300)));
      bank.sim.eventually(Duration.ofSeconds(60), "it ends", () -> bank.ends.containsKey("rent"));
      assertThat(bank.read())
          .as("%s of %s: %s", crashedAt, node, bank.ends.get("rent"))
          .containsExactlyElementsOf(
              bank.done("rent") ? List.of(700L, 1_300L, 1_000L) : List.of(1_000L, 1_000L, 1_000L));
      return crashedAt.endsWith("back");
    }
  }

  @Tag("slow")
  @ParameterizedTest
  @CsvSource({"n1, 3", "n2, 3", "n3, 3", "n4, 3"})
  void moneyIsConservedAfterACrashAtAnyTraceEvent(String node, int least) {
    int n = 0;
    boolean crashed = true;
    while (crashed) {
      n++;
      var run = new Run(node, n);
      try (var bank = run.bank) {
        run.reportsLeft = n;
        crashed = run.play();
      }
    }
    assertThat(n).isGreaterThan(least);
  }

  @Tag("slow")
  @ParameterizedTest
  @CsvSource({"n1, 3", "n2, 3", "n3, 3"})
  void moneyIsConservedAfterACrashAtAnyWrite(String node, int least) {
    int n = 0;
    boolean crashed = true;
    while (crashed) {
      n++;
      var run = new Run(node, n);
      try (var bank = run.bank) {
        bank.sim.node(node).disk().crashAtWrite(n);
        crashed = run.play();
      }
    }
    assertThat(n).isGreaterThan(least);
  }
}
