package dev.troupe.benchmarks.peers.journal;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/** Measures one journal in its own JVM. */
public final class OneJournalMain {

  static final int ENTITIES = 20_000;

  private OneJournalMain() {}

  /** Arguments: the plugin's name, a folder, and "few" or "many" entities. */
  public static void main(String[] arguments) throws Exception {
    var plugin = Plugin.valueOf(arguments[0]);
    var folder = Files.createDirectories(Path.of(arguments[1])); // LevelDB does not create it
    if (arguments[2].equals("few")) {
      inSystem(plugin, folder, Load::few);
    } else {
      inSystem(plugin, folder, systems -> Load.all(systems, ENTITIES, Load.EVENTS));
      if (plugin != Plugin.MEMORY) {
        inSystem(plugin, folder, systems -> Load.all(systems, ENTITIES, 0));
      }
    }
    System.exit(0); // LevelDB's threads would keep the JVM alive
  }

  private interface Body {
    void run(List<ActorSystem<Void>> systems) throws Exception;
  }

  private static void inSystem(Plugin plugin, Path folder, Body body) throws Exception {
    ActorSystem<Void> system =
        ActorSystem.create(Behaviors.empty(), "journal", plugin.config(folder));
    plugin.prepare(system);
    body.run(List.of(system));
    system.terminate();
    system.getWhenTerminated().toCompletableFuture().get(1, TimeUnit.MINUTES);
  }
}
