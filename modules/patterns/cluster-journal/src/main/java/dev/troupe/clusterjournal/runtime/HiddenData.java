package dev.troupe.clusterjournal.runtime;

import com.typesafe.config.Config;
import dev.troupe.clusterjournal.protocol.ClusterJournalSettings;
import dev.troupe.clusterjournal.replica.GroupFolders;
import dev.troupe.core.extension.Troupe;
import dev.troupe.core.settings.LateInclude;
import dev.troupe.core.settings.SettingsException;
import dev.troupe.journal.DataFolders;
import dev.troupe.journal.tools.JournalView;
import dev.troupe.log.storage.FileStorage;
import dev.troupe.log.storage.Storage;
import dev.troupe.log.storage.StorageLockedException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apiguardian.api.API;

/**
 * Refuses to start a node empty beside its own data, as after {@code troupe.conf} was added to its
 * settings or removed from them. Blocks on file I/O.
 */
@API(status = API.Status.INTERNAL)
public record HiddenData(ActorSystem<?> system, ClusterJournalSettings settings) {
  private static final String CONSENT = ClusterJournalSettings.PATH + ".start-beside-other-data";
  private static final String DEFAULT_JOURNAL = "pekko.persistence.journal.plugin";
  private static final String DIRECTORY = "troupe.data-directory";

  /** With {@code troupe.conf}, the default is the node's name below this. */
  private static final String DEFAULT_DIRECTORY = "data";

  private static final String DEFAULT_NAME = "127.0.0.1";
  private static final String SAGAS = "saga|saga-";
  private static final String RAFT_LOG = "replicated-log-" + ClusterJournalSettings.group(0) + "|";

  /**
   * Must precede the start of the embedded journal, which locks its folder.
   *
   * @throws SettingsException if the node would not see its data
   */
  public void refuse() {
    Config config = system.settings().config();
    if (config.getBoolean(CONSENT)) {
      return;
    }
    String journal = config.getString(DEFAULT_JOURNAL);
    if (journal.equals(ClusterJournalSettings.PATH)) {
      refuseEmbeddedData(config);
      refuseOverridden(DEFAULT_JOURNAL);
      refuseOverridden("pekko.persistence.state.plugin");
    } else if (settings.nodes().isEmpty() && !GroupFolders.isReplaced(system)) {
      if (journal.equals("troupe.journal")) {
        refuseReplica(config);
      } else if (journal.isEmpty()) {
        Troupe.checkAtFirstUse(system, () -> refuseReplica(config));
      }
    }
  }

  private String name() {
    return settings.node().isEmpty() ? system.address().getHost().orElse("") : settings.node();
  }

  private boolean hasRun() {
    return GroupFolders.isReplaced(system)
        ? new GroupFolders(system, settings).replicas().findAny().isPresent()
        : Files.isDirectory(Path.of(settings.folder(), ClusterJournalSettings.group(0)));
  }

  private boolean isVoter() {
    return settings.nodes().stream().anyMatch(it -> it.name().equals(name()));
  }

  /** A node that may have run like this before has its newer events in the cluster journal. */
  private void refuseOverridden(String plugin) {
    if (GroupFolders.isReplaced(system)) {
      return;
    }
    Optional<String> own =
        LateInclude.overridden(
                system.settings().config(), system.dynamicAccess().classLoader(), plugin)
            .filter(
                it ->
                    !it.startsWith("troupe.") && !it.contains("inmem") && !it.contains("testkit"));
    if (own.isEmpty()) {
      return;
    }
    String problem =
        "The application's settings choose the plugin %s, but a later include of troupe.conf replaces it with the cluster journal, so entities do not see their data. Put the include first. To use the cluster journal, remove your own %s"
            .formatted(own.get(), plugin);
    if (isVoter() && !hasRun()) {
      throw new SettingsException(problem);
    }
    system.log().warn(problem);
  }

  private void refuseReplica(Config config) {
    Path replica = Path.of(settings.folder(), ClusterJournalSettings.group(0));
    String name = config.getString("troupe.node-name");
    boolean isGuessed = false;
    if (!Files.isDirectory(replica) && config.getString(DIRECTORY).equals(DEFAULT_DIRECTORY)) {
      // Without a name, this may be a test in the folder in which the application was tried.
      isGuessed = name.isEmpty();
      replica =
          Path.of(
              DEFAULT_DIRECTORY,
              isGuessed ? DEFAULT_NAME : name,
              "cluster-journal",
              ClusterJournalSettings.group(0));
    }
    if (!Files.isDirectory(replica) || hasEmbeddedData(config)) {
      return;
    }
    String problem =
        "%s is a replica of the cluster journal, but this node is configured without that journal, and does not see its data. Include troupe.conf again, with the same troupe.node-name. To start empty, use another troupe.data-directory, or set %s = on"
            .formatted(replica, CONSENT);
    if (!isGuessed) {
      throw new SettingsException(problem);
    }
    system.log().warn(problem);
  }

  /** Such a node has dropped the cluster journal earlier, and does not start empty. */
  private static boolean hasEmbeddedData(Config config) {
    List<String> ids = ids(DataFolders.at(config, "troupe.journal.folder"));
    String formerName =
        ids.stream()
            .filter(it -> it.startsWith(RAFT_LOG))
            .map(it -> it.substring(RAFT_LOG.length()))
            .findAny()
            .orElse("");
    return !ids.stream().allMatch(nodeLocal(formerName));
  }

  /**
   * A node may keep entities in the embedded plugins on purpose. That is ruled out only for sagas,
   * and at the first start of a voter; a client's disk does not show whether it has run before.
   */
  private void refuseEmbeddedData(Config config) {
    boolean isVoter = isVoter();
    if (isVoter && hasRun()) {
      return;
    }
    Predicate<String> isHidden = isVoter ? nodeLocal(name()).negate() : it -> it.startsWith(SAGAS);
    if (GroupFolders.isReplaced(system)) {
      if (isVoter) {
        refuseData(
            "The embedded journal", ids(new GroupFolders(system, settings)::raftLogs), isHidden);
      }
      return;
    }
    var folders = new ArrayList<>(folders(config, "troupe.journal.folder", "journal"));
    if (config.getString("pekko.persistence.state.plugin").equals("troupe.cluster-state-store")) {
      folders.addAll(folders(config, "troupe.durable-state-store.folder", "states"));
    }
    folders.forEach(it -> refuseData(it.toString(), ids(it), isHidden));
  }

  /** Returns a plugin's folder, and where it was by default without the include. */
  private List<Path> folders(Config config, String key, String name) {
    Path folder = DataFolders.at(config, key);
    return config.getString(DIRECTORY).equals(DEFAULT_DIRECTORY + "/" + name())
        ? List.of(folder, Path.of(DEFAULT_DIRECTORY, name))
        : List.of(folder);
  }

  private static void refuseData(String folder, List<String> ids, Predicate<String> isHidden) {
    List<String> hidden = ids.stream().filter(isHidden).toList();
    if (!hidden.isEmpty()) {
      throw new SettingsException(
          "%s has data that the cluster journal would hide (%d persistence ids, such as '%s'), so this node does not start empty beside it. To keep using it, run without troupe.conf; finish its sagas and jobs there, and copy entities with JournalMigration. To start empty, move that folder away, or set %s = on"
              .formatted(folder, hidden.size(), hidden.getFirst(), CONSENT));
    }
  }

  /** These ids are in the embedded journal whatever the default is, under the node's name. */
  private static Predicate<String> nodeLocal(String node) {
    return Pattern.compile(
            "(replicated-log-.*|store|hints|hint-page|paxos|clock|two-phase)\\|%s(/.*)?"
                .formatted(Pattern.quote(node)))
        .asMatchPredicate();
  }

  private interface Opener {
    Storage open() throws IOException;
  }

  private static List<String> ids(Path folder) {
    return Files.isDirectory(folder) ? ids(() -> FileStorage.open(folder)) : List.of();
  }

  private static List<String> ids(Opener opener) {
    try {
      Storage folder = opener.open();
      if (folder.list().isEmpty()) {
        return List.of();
      }
      try (var journal = JournalView.open(folder)) {
        return journal.ids();
      }
    } catch (StorageLockedException ofAnotherNode) {
      return List.of();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
