package dev.troupe.core.settings;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigObject;
import com.typesafe.config.ConfigUtil;
import com.typesafe.config.ConfigValue;
import java.util.List;
import java.util.TreeSet;
import org.apiguardian.api.API;

/**
 * Rejects unknown keys under {@code troupe}, because a misspelled key would silently leave its
 * default in effect.
 *
 * <p>A key is known if the {@code reference.conf} of a module on the class path has it. Two kinds
 * of blocks accept user-defined names: a block that is empty in the reference, and a block with a
 * {@code default} entry, whose keys apply to the user's entries too. The section of a module that
 * is not on the class path is not checked, so programs with different modules can share a
 * configuration.
 */
@API(status = API.Status.INTERNAL)
public final class KnownKeys {

  private static final String ROOT = "troupe";

  /** The top-level sections of all modules, whether on the class path or not. */
  private static final List<String> SECTIONS =
      List.of(
          "accounts",
          "anti-entropy",
          "clock",
          "cluster",
          "cluster-journal",
          "cluster-journal-read-only",
          "cluster-read-journal",
          "cluster-snapshot-store",
          "cluster-snapshot-store-read-only",
          "cluster-state-store",
          "codec",
          "coordination",
          "cqrs",
          "data-directory",
          "dispatcher",
          "durable-state-store",
          "file-dispatcher",
          "gossip",
          "gossip-journal",
          "heartbeat",
          "hints",
          "invoicing",
          "journal",
          "lease",
          "ledger",
          "mailing",
          "management",
          "node",
          "node-name",
          "orders",
          "outbox",
          "paxos",
          "payments",
          "persistence",
          "phi",
          "production",
          "read-journal",
          "registers",
          "replicated-log",
          "resilience",
          "saga",
          "shipping",
          "shop",
          "snapshot-store",
          "store",
          "two-phase",
          "voters",
          "warn-if-single");

  /** System properties that scripts and tests set. A loaded configuration includes them. */
  private static final List<String> PROPERTIES =
      List.of(
          "benchmark",
          "exit-on-stdin-end",
          "faulty-clocks",
          "first-seed",
          "golden",
          "home",
          "max-seeds",
          "model",
          "programs",
          "scenario",
          "seed",
          "seeds",
          "simulation",
          "swarm",
          "time-budget");

  private static final ConfigObject KNOWN = known();

  private static volatile ConfigObject newest; // the last configuration that passed

  private KnownKeys() {}

  /**
   * Rejects unknown keys under {@code troupe}. {@link Keys} calls this automatically.
   *
   * @throws SettingsException naming the first unknown key, its origin, and the valid keys
   */
  public static void check(Config config) {
    if (!(config.root().get(ROOT) instanceof ConfigObject given) || given == newest) {
      return;
    }
    for (String section : new TreeSet<>(given.keySet())) {
      ConfigValue known = KNOWN.get(section);
      if (known != null && !RenamedSettings.isFormerDefault(known)) {
        check(ROOT + "." + section, given.get(section), known);
      } else if (!SECTIONS.contains(section) && !PROPERTIES.contains(section)) {
        throw unknown(ROOT, section, given, SECTIONS);
      }
    }
    newest = given;
  }

  private static void check(String path, ConfigValue given, ConfigValue known) {
    if (!(given instanceof ConfigObject block)
        || !(known instanceof ConfigObject reference)
        || reference.isEmpty()
        || reference.containsKey("executor")) { // a dispatcher; its keys depend on the executor
      return;
    }
    for (String key : new TreeSet<>(block.keySet())) {
      ConfigValue like = reference.getOrDefault(key, reference.get("default"));
      if (like == null) {
        throw unknown(path, key, block, currentNames(reference));
      }
      check(path + "." + ConfigUtil.joinPath(key), block.get(key), like);
    }
  }

  private static List<String> currentNames(ConfigObject reference) {
    return reference.keySet().stream()
        .filter(key -> !RenamedSettings.isFormerDefault(reference.get(key)))
        .toList();
  }

  private static SettingsException unknown(
      String path, String key, ConfigObject block, List<String> known) {
    String origin = block.get(key).origin().description();
    String names = String.join(", ", new TreeSet<>(known));
    return new SettingsException(
        "%s.%s (%s) is not a known setting; the keys under %s are %s"
            .formatted(path, ConfigUtil.joinPath(key), origin, path, names));
  }

  private static ConfigObject known() {
    Config reference = ConfigFactory.defaultReference(KnownKeys.class.getClassLoader());
    Config all = reference;
    for (String section : SECTIONS) {
      if (section.matches("(cluster-|gossip-)?journal(-read-only)?")) {
        all = withPekkos(all, section, "journal-plugin-fallback");
      } else if (section.contains("snapshot-store")) {
        all = withPekkos(all, section, "snapshot-store-plugin-fallback");
      } else if (section.endsWith("state-store")) {
        all = withPekkos(all, section, "state-plugin-fallback");
      }
    }
    if (all.hasPath("troupe.durable-state-store.class")) { // it inherits the journal's settings
      all =
          all.withFallback(
              reference.getConfig("troupe.journal").atPath("troupe.durable-state-store"));
    }
    return all.withFallback(ConfigFactory.parseString(ROOT + " {}")).getObject(ROOT);
  }

  /** Adds the keys that Pekko reads in the section of any plugin of this kind. */
  private static Config withPekkos(Config reference, String section, String fallback) {
    String path = ROOT + "." + section;
    return reference.hasPath(path + ".class") // otherwise its module is absent
        ? reference.withFallback(reference.getConfig("pekko.persistence." + fallback).atPath(path))
        : reference;
  }
}
