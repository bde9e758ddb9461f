package dev.troupe.benchmarks.store;

import dev.troupe.benchmarks.load.Jvms;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/** Measures the store. Arguments: the results file, and a data folder. */
public final class StoreMain {

  /** The store's default timeout. */
  private static final Duration TIMEOUT = Duration.ofSeconds(2);

  private static final Duration WARM = Duration.ofSeconds(3);
  private static final Duration COLD = Duration.ofMinutes(1);
  private static final Duration ROUND = Duration.ofSeconds(3);
  private static final Duration AT_FIRST = Duration.ofSeconds(5);
  private static final Duration FIRST_ROUND = Duration.ofSeconds(10);
  private static final int ROUNDS = 5;
  private static final int VALUE_BYTES = 1024;
  private static final int KEYS = 100;
  private static final List<Integer> CLIENTS = List.of(32, 1); // largest first, as warm-up
  private static final int MAX_CLIENTS = 32;

  private StoreMain() {}

  public static void main(String[] arguments) throws IOException {
    Path file = Path.of(arguments[0]);
    Path folder = Path.of(arguments[1]);
    var table = new StoreTable(VALUE_BYTES, KEYS, ROUNDS, ROUND);
    try (var store = StoreRun.start(folder, MAX_CLIENTS, KEYS, VALUE_BYTES, TIMEOUT, Jvms.FLAGS)) {
      table.row(
          "all up, cold",
          "write",
          MAX_CLIENTS,
          store.writes(MAX_CLIENTS, Duration.ZERO, 1, FIRST_ROUND));
      store.reads(MAX_CLIENTS, COLD.dividedBy(2), 0, ROUND); // JIT warm-up
      store.writes(MAX_CLIENTS, COLD.plus(COLD.dividedBy(2)), 0, ROUND);
      measure(store, "all up", table);
      store.pause();
      atFirst(store, "one paused, at first", table);
      store.notice();
      measure(store, "one paused", table);
      store.resume();
      measure(store, "all up again", table);
      store.kill();
      atFirst(store, "one dead, at first", table);
      store.notice();
      measure(store, "one dead", table);
    }
    table.loadInTheEnd();
    table.write(file);
  }

  private static void measure(StoreRun store, String replicas, StoreTable table) {
    for (int clients : CLIENTS) {
      table.row(replicas, "write", clients, store.writes(clients, WARM, ROUNDS, ROUND));
      table.row(replicas, "read", clients, store.reads(clients, WARM, ROUNDS, ROUND));
    }
  }

  private static void atFirst(StoreRun store, String replicas, StoreTable table) {
    table.row(
        replicas, "write", MAX_CLIENTS, store.writes(MAX_CLIENTS, Duration.ZERO, 1, AT_FIRST));
  }
}
