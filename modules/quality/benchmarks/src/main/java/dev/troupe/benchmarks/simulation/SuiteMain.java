package dev.troupe.benchmarks.simulation;

import dev.troupe.benchmarks.load.Forks;
import dev.troupe.simulation.network.Messages;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;

/** Measures all rows in sequence, and writes the results to the given file. */
public final class SuiteMain {

  private static final List<Row> ROWS =
      List.of(
          Row.gossip(100, Messages.SERIALIZED, Duration.ofSeconds(120)),
          Row.gossip(1_000, Messages.SERIALIZED, Duration.ofSeconds(12)),
          Row.gossip(10_000, Messages.SERIALIZED, Duration.ofSeconds(1)),
          Row.gossip(100, Messages.COPIED, Duration.ofSeconds(240)),
          Row.gossip(1_000, Messages.COPIED, Duration.ofSeconds(24)),
          Row.gossip(10_000, Messages.COPIED, Duration.ofSeconds(2)),
          Row.chaos(),
          Row.cluster(5, Duration.ofMinutes(2)),
          Row.cluster(50, Duration.ofSeconds(10)));

  private SuiteMain() {}

  public static void main(String[] arguments) throws IOException, InterruptedException {
    Path file = Path.of(arguments[0]);
    String flags =
        ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
            .filter(flag -> flag.startsWith("-X"))
            .collect(Collectors.joining(" "));
    Table table = new Table(flags, ROWS.getFirst().rounds());
    for (Row row : ROWS) {
      System.out.println("Measuring " + row);
      table.add(row, Forks.results(Measured.class, RowMain.class, Forks.encode(row)).getFirst());
    }
    table.write(file);
  }
}
