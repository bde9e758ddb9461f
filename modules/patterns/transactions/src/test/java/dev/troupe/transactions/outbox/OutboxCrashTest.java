package dev.troupe.transactions.outbox;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.core.trace.TraceEvent;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Crashes either node at every point: before and after each message is sent, when it is
 * acknowledged, and at each disk write.
 */
@Execution(ExecutionMode.CONCURRENT) // each crash is a simulation of its own
class OutboxCrashTest {

  private static final Duration DOWN = Duration.ofSeconds(1);

  private static final class Run implements AutoCloseable {
    final String node;
    final Books books;
    int stepsLeft = -1;
    boolean crashed;

    Run(String node) {
      this.node = node;
      this.books = new Books(1, "troupe.outbox.max-in-flight = 2", this::reported);
    }

    private void reported(TraceEvent event) {
      if (event.what().startsWith("test-") && --stepsLeft == 0) {
        books.sim.node(node).crash();
      }
    }

    private boolean comesBack() {
      if (!books.sim.node(node).isUp() && !crashed) {
        crashed = true;
        books.sim.after(DOWN, books.sim.node(node)::restart);
      }
      return true;
    }

    /** Whether the node has crashed. */
    boolean play() {
      books.sim.always("who is down comes back", this::comesBack);
      books.fill("ada", 3);
      books.fill("bob", 1);
      books.check(new TreeMap<>(Map.of("ada", 3, "bob", 1)));
      return crashed;
    }

    @Override
    public void close() {
      books.close();
    }
  }

  @Tag("slow")
  @ParameterizedTest
  @ValueSource(strings = {"shop", "world"})
  void eventIsAppliedOnceAfterACrashAtAnySend(String node) {
    int n = 0;
    boolean crashed = true;
    while (crashed) {
      n++;
      try (var run = new Run(node)) {
        run.stepsLeft = n;
        crashed = run.play();
      }
    }
    assertThat(n).isGreaterThan(3 * 4);
  }

  @Tag("slow")
  @ParameterizedTest
  @CsvSource({"shop, 8", "world, 4"})
  void eventIsAppliedOnceAfterACrashAtAnyWrite(String node, int least) {
    int n = 0;
    boolean crashed = true;
    while (crashed) {
      n++;
      try (var run = new Run(node)) {
        run.books.sim.node(node).disk().crashAtWrite(n);
        crashed = run.play();
      }
    }
    assertThat(n).isGreaterThan(least);
  }
}
