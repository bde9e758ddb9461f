package dev.troupe.benchmarks.peers.contest;

import dev.troupe.benchmarks.load.ClosedLoop;
import dev.troupe.benchmarks.results.Usage;
import java.time.Duration;
import java.util.Collections;
import java.util.concurrent.ExecutionException;

/** The side of {@link Application} that runs in each of its JVMs. */
public final class Clients {

  /** Without it, rejected clients would take all the CPU. */
  private static final Duration BACKOFF = Duration.ofMillis(20);

  private Clients() {}

  /** Executes {@code ready}, {@code heap}, or {@code run CLIENTS MILLISECONDS REQUEST}. */
  public static Object serve(String[] words, ClosedLoop.Client client) throws Exception {
    return switch (words[0]) {
      case "ready" -> {
        int attempts = 1;
        while (!askOrBackOff(client)) {
          attempts++;
        }
        yield attempts;
      }
      case "heap" -> Usage.heapBytes() / 1e6;
      case "run" ->
          ClosedLoop.run(
              Collections.<ClosedLoop.Client>nCopies(
                  Integer.parseInt(words[1]), () -> askOrBackOff(client)),
              Duration.ofMillis(Long.parseLong(words[2])));
      default -> throw new IllegalArgumentException("unknown command: " + words[0]);
    };
  }

  private static boolean askOrBackOff(ClosedLoop.Client client) throws Exception {
    try {
      return client.ask();
    } catch (ExecutionException failed) {
      Thread.sleep(BACKOFF);
      return false;
    }
  }
}
