package dev.troupe.benchmarks.shop;

import dev.troupe.benchmarks.load.Jvms;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/** Measures the shop. Arguments: the results file, and a data folder. */
public final class ShopMain {

  private static final Duration WARM = Duration.ofSeconds(2);
  private static final Duration COLD = Duration.ofMinutes(3);
  private static final List<Integer> CLIENTS = List.of(1, 16, 64);
  private static final Duration ROUND = Duration.ofSeconds(4);
  private static final int ROUNDS = 5;
  private static final int ORDERS_PER_SECOND = 20;

  /**
   * The services keep their whole ledgers in memory, and a run adds tens of thousands of orders.
   */
  private static final List<String> FLAGS =
      Stream.concat(Jvms.FLAGS.stream(), Stream.of("-Xmx1g")).toList();

  private ShopMain() {}

  public static void main(String[] arguments) throws IOException {
    Path file = Path.of(arguments[0]);
    var table = new ShopTable(ROUNDS, ROUND);
    Path folder = Path.of(arguments[1]);
    try (var shop = ShopRun.start(folder, false, FLAGS)) {
      shop.measure(CLIENTS.getLast(), COLD, 0, ROUND); // JIT warm-up
      for (int clients : CLIENTS) {
        table.row("orchestrated", shop.measure(clients, WARM, ROUNDS, ROUND));
      }
    }
    try (var shop = ShopRun.start(folder, true, FLAGS)) {
      table.row("choreographed", shop.measure(CLIENTS.getLast(), COLD, ROUNDS, ROUND));
      table.row("choreographed", shop.measureAtRate(ORDERS_PER_SECOND, WARM, ROUNDS, ROUND));
    }
    table.loadInTheEnd();
    table.write(file);
  }
}
