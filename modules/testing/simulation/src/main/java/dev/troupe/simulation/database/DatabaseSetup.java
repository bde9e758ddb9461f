package dev.troupe.simulation.database;

import com.typesafe.config.Config;
import dev.troupe.simulation.kernel.Host;
import dev.troupe.simulation.kernel.Loop;
import java.util.Map;
import java.util.Optional;
import java.util.random.RandomGenerator;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.actor.setup.Setup;
import org.apache.pekko.persistence.journal.AsyncWriteJournal;
import org.apache.pekko.persistence.query.ReadJournalProvider;
import org.apache.pekko.persistence.snapshot.SnapshotStore;
import org.apache.pekko.persistence.state.DurableStateStoreProvider;
import org.apiguardian.api.API;

/** Gives a node's plugins access to the simulated database. */
@API(status = API.Status.INTERNAL)
public final class DatabaseSetup extends Setup {

  private static final Map<Class<?>, Class<?>> PLUGINS =
      Map.of(
          AsyncWriteJournal.class, DatabaseJournal.class,
          SnapshotStore.class, DatabaseSnapshots.class,
          ReadJournalProvider.class, DatabaseQueriesProvider.class,
          DurableStateStoreProvider.class, DatabaseStatesProvider.class);

  private final SimulatedDatabase database;

  /**
   * Creates a database.
   *
   * @param random chooses the latencies
   */
  public DatabaseSetup(Loop loop, Host world, RandomGenerator random) {
    database = new SimulatedDatabase(loop, world, random);
  }

  /**
   * Returns the simulated plugin that replaces this plugin class. Empty if the class is not a
   * persistence plugin, or is one of Troupe's, which use the node's disk.
   */
  public static Optional<Class<?>> pluginInsteadOf(String name) {
    if (name.startsWith("dev.troupe.journal.") || name.startsWith("dev.troupe.clusterjournal.")) {
      return Optional.empty();
    }
    try {
      Class<?> theirs = Class.forName(name, false, DatabaseSetup.class.getClassLoader());
      return PLUGINS.entrySet().stream()
          .filter(plugin -> plugin.getKey().isAssignableFrom(theirs))
          .<Class<?>>map(Map.Entry::getValue)
          .findFirst();
    } catch (ClassNotFoundException | LinkageError absent) {
      return Optional.empty();
    }
  }

  /** Notes whether nodes with this configuration store their events elsewhere. */
  public void useFor(Config config) {
    String journal = config.getString("pekko.persistence.journal.plugin");
    if (config.hasPath(journal + ".class")
        && !config.getString(journal + ".class").equals(DatabaseJournal.class.getName())) {
      database.bypassedBy(journal);
    }
  }

  public SimulatedDatabase database() {
    return database;
  }

  static SimulatedDatabase of(ActorSystem system) {
    return system
        .settings()
        .setup()
        .get(DatabaseSetup.class)
        .map(setup -> setup.database)
        .orElseThrow(
            () ->
                new IllegalStateException(
                    "the simulated database plugin works only in a simulated node: configure another persistence plugin for this actor system"));
  }
}
