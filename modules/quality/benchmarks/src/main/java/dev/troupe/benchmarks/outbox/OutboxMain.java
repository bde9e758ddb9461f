package dev.troupe.benchmarks.outbox;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/** Measures outboxes. Arguments: the results file, and a data folder. */
public final class OutboxMain {

  private static final Duration COLD = Duration.ofMinutes(2);
  private static final Duration ROUND = Duration.ofSeconds(5);
  private static final int ROUNDS = 5;

  private OutboxMain() {}

  public static void main(String[] arguments) throws Exception {
    var table = new OutboxTable(ROUNDS, ROUND);
    for (int inFlight : List.of(16, 256)) {
      Path folder = Path.of(arguments[1]).resolve("in-flight-" + inFlight);
      try (var run = new OutboxRun(folder, inFlight)) {
        table.sent(inFlight, run.perSecond(COLD, ROUND, ROUNDS));
      }
    }
    table.loadInTheEnd();
    table.write(Path.of(arguments[0]));
  }
}
