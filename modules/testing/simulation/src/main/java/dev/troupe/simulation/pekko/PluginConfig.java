package dev.troupe.simulation.pekko;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigObject;
import dev.troupe.simulation.database.DatabaseSetup;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Replaces the persistence plugins of cluster nodes, except Troupe's own. */
final class PluginConfig {
  private static final String PEKKO = "org.apache.pekko.persistence.";
  private static final List<String> IN_MEMORY =
      List.of(PEKKO + "journal.inmem.", PEKKO + "testkit.");

  /** Plugins that use real files, and those of Troupe that use the node's simulated disk. */
  private static final Map<String, String> ON_DISK =
      Map.of(
          PEKKO + "journal.leveldb.LeveldbJournal", "troupe.journal",
          PEKKO + "snapshot.local.LocalSnapshotStore", "troupe.snapshot-store",
          PEKKO + "query.journal.leveldb.LeveldbReadJournalProvider", "troupe.read-journal");

  private final Config all;
  private final Map<String, Object> overrides;
  private final Substitutions notes;
  private final Map<String, String> onDisk = new TreeMap<>();

  PluginConfig(Config all, Map<String, Object> overrides, Substitutions notes) {
    this.all = all;
    this.overrides = overrides;
    this.notes = notes;
  }

  void replace() {
    List.of("journal", "snapshot-store", "state").forEach(this::chooseDefault);
    replaceClasses("", all.root());
  }

  private void chooseDefault(String kind) {
    String key = "pekko.persistence." + kind + ".plugin";
    String id = all.getString(key);
    String simulated = "simulated-database." + kind;
    boolean exists = !id.isEmpty() && all.hasPath(id + ".class");
    overrides.put(key, exists ? all.getValue(key) : simulated); // The value keeps its origin.
    String type = exists ? all.getString(id + ".class") : "";
    String override = "To check the rest, add config(\"%s = %s\")".formatted(key, simulated);
    if (id.isEmpty()) {
      notes.unset(kind);
    } else if (!exists && !id.equals(simulated)) {
      notes.problem(
          "%s = %s names no plugin, so no persistent actor could start. Correct the id, or put the plugin on the class path. %s"
              .formatted(key, id, override));
    } else if (IN_MEMORY.stream().anyMatch(type::startsWith)) {
      notes.problem(
          "%s = %s keeps its data in the memory of one node, so every restart loses it. Check the settings of production. %s"
              .formatted(key, id, override));
    } else if (ON_DISK.containsKey(type)) {
      notes.replaced(id + " by a store on each node's simulated disk");
    } else if (!id.equals(simulated) && DatabaseSetup.pluginInsteadOf(type).isPresent()) {
      notes.replaced(id + " by the simulated database");
    }
  }

  private void replaceClasses(String path, ConfigObject section) {
    if (section.containsKey("class") && section.get("class").unwrapped() instanceof String type) {
      boolean isFaithful = Substitutions.keepWeaknesses(all);
      if (isFaithful && ON_DISK.containsKey(type)) {
        onDisk.put(path, ON_DISK.get(type));
      } else if (isFaithful && type.startsWith(IN_MEMORY.getFirst())) {
        overrides.put(path + ".class", RefusedMemoryJournal.class.getName());
      } else {
        DatabaseSetup.pluginInsteadOf(type)
            .ifPresent(plugin -> overrides.put(path + ".class", plugin.getName()));
      }
    }
    SystemConfig.sections(path, section, this::replaceClasses);
  }

  /** Troupe's plugins reject unknown keys, so these sections are replaced rather than merged. */
  Config withLocalStores(Config merged) {
    Config result = merged;
    for (var local : onDisk.entrySet()) {
      Config original = merged.getConfig(local.getKey());
      Config substitute = merged.getConfig(local.getValue());
      for (String kept : List.of("event-adapters", "event-adapter-bindings", "write-plugin")) {
        substitute = original.withOnlyPath(kept).withFallback(substitute);
      }
      result = result.withValue(local.getKey(), substitute.root());
    }
    return result;
  }
}
