package dev.troupe.benchmarks.peers.journal;

import dev.troupe.benchmarks.load.ClosedLoop;
import dev.troupe.benchmarks.load.Forks;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.apache.pekko.actor.typed.ActorSystem;

/** Measures one journal in its own JVM. */
public final class OneJournalMain {

  static final int ENTITIES = 20_000;
  private static final Duration WARM = Duration.ofSeconds(10);
  private static final Duration ROUND = Duration.ofSeconds(4);

  private OneJournalMain() {}

  /** Arguments: the plugin's name, a folder, and "few" or "many" entities. */
  public static void main(String[] arguments) throws Exception {
    var plugin = Plugin.valueOf(arguments[0]);
    var folder = Files.createDirectories(Path.of(arguments[1])); // LevelDB does not create it
    if (arguments[2].equals("few")) {
      few(plugin.start(folder));
    } else {
      many(plugin.start(folder), Load.EVENTS);
      if (plugin != Plugin.MEMORY) {
        many(plugin.start(folder), 0);
      }
    }
    System.exit(0); // LevelDB's threads would keep the JVM alive
  }

  /** Measures a few entities that write continuously. */
  private static void few(ActorSystem<?> system) throws IOException {
    var clients = Load.clients(List.of(system));
    ClosedLoop.run(clients, WARM);
    for (int count : Load.ACTORS) {
      Forks.report(Load.perSecond(clients.subList(0, count), ROUND));
    }
  }

  /**
   * Measures entities that each write their events in sequence and keep running, and stops the
   * system.
   */
  private static void many(ActorSystem<?> system, int events) throws Exception {
    Forks.report(Load.each(ENTITIES, i -> Load.use(system, "many-" + i, events)));
    system.terminate();
    system.getWhenTerminated().toCompletableFuture().get(1, TimeUnit.MINUTES);
  }
}
