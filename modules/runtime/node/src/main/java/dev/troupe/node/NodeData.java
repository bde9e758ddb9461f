package dev.troupe.node;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import dev.troupe.core.settings.SettingsException;
import dev.troupe.journal.EventCodec;
import dev.troupe.journal.JournalSettings;
import dev.troupe.journal.JournalStorageSetup;
import dev.troupe.journal.snapshot.SnapshotFolder;
import dev.troupe.journal.store.JournalStore;
import dev.troupe.log.storage.FileStorage;
import dev.troupe.log.storage.Storage;
import dev.troupe.log.wal.FsyncPolicy;
import dev.troupe.node.metrics.Metrics;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A node's data folder, with the journal, the snapshots and the id of the owning node.
 *
 * @param folder the value of {@code troupe.data-directory}
 */
record NodeData(Path folder) {

  private static final Logger LOG = LoggerFactory.getLogger(NodeData.class);
  private static final String OWNER = "node-id";
  private static final String JOURNAL = "journal";
  private static final String SNAPSHOTS = "snapshots";

  /** Contains one folder per group. */
  private static final String CLUSTER_JOURNAL = "cluster-journal";

  Path journal() {
    return folder.resolve(JOURNAL);
  }

  private Path snapshots() {
    return folder.resolve(SNAPSHOTS);
  }

  /** Returns the settings that point the persistence plugins at this folder. */
  Config plugins() {
    return ConfigFactory.parseMap(
        Map.of(
            "troupe.journal.folder", journal().toString(),
            "troupe.snapshot-store.folder", snapshots().toString(),
            "troupe.cluster-journal.folder", folder.resolve(CLUSTER_JOURNAL).toString()));
  }

  /**
   * Returns the setup that opens these folders for the plugins.
   *
   * @param metrics counts fsyncs and bytes written
   * @param instrumentation may wrap the folders
   */
  JournalStorageSetup storage(Metrics metrics, Instrumentation instrumentation) {
    return JournalStorageSetup.withGossip(
        plugin -> storage(folderOf(plugin), metrics, instrumentation), System::nanoTime);
  }

  private static String folderOf(String plugin) {
    return switch (plugin) {
      case "troupe.journal" -> JOURNAL;
      case "troupe.snapshot-store" -> SNAPSHOTS;
      case "troupe.gossip-journal" -> "gossip";
      default ->
          plugin.contains(".")
              ? CLUSTER_JOURNAL + plugin.substring(plugin.lastIndexOf('.')).replace('.', '/')
              : plugin; // a further plugin of an application
    };
  }

  private Storage storage(String name, Metrics metrics, Instrumentation instrumentation) {
    try {
      var files = FileStorage.open(folder.resolve(name));
      return metrics.counting(name, instrumentation.over(files, folder, name));
    } catch (IOException e) {
      throw unusable(e);
    }
  }

  /**
   * Opens the data as the plugins will, and closes it again. The plugins open it only when the
   * first protocol recovers, after the node has joined its cluster, and a node with unusable data
   * must not get that far.
   *
   * @param config the configuration that the plugins will read
   * @throws SettingsException if the data is missing, corrupt, locked, read-only or owned by
   *     another node; the message gives the remedy
   */
  void check(Config config) {
    writable();
    try {
      var owner = read(OWNER);
      String id = config.getString("troupe.node-name");
      if (owner.isPresent() && !owner.get().equals(id)) {
        throw SettingsException.of(
            config,
            "troupe.node-name",
            "troupe.data-directory = %s has the data of %s, not of %s: use a separate folder, or start the node as %s"
                .formatted(folder, owner.get(), id, owner.get()));
      }
      var settings = JournalSettings.from(config, "troupe.journal");
      if (!(settings.store().log().fsync() instanceof FsyncPolicy.Always)) {
        throw SettingsException.of(
            config,
            "troupe.journal.fsync",
            "a node's votes and tokens must be on disk before they are sent: use always");
      }
      JournalStore.open(
              FileStorage.open(journal()),
              settings.store(),
              EventCodec::tags,
              System::nanoTime,
              poisoned -> {},
              LOG::warn)
          .close();
      SnapshotFolder.open(FileStorage.open(snapshots()), LOG::warn).close();
      if (owner.isEmpty()) {
        write(OWNER, id);
      }
    } catch (IllegalArgumentException e) {
      throw new SettingsException(e.getMessage());
    } catch (IOException e) {
      throw unusable(e);
    }
  }

  /** Returns whether a node has started on this folder before. */
  boolean wasUsed() {
    return Files.exists(journal());
  }

  /** Returns the line in a file of the folder; empty if the folder is new or predates that file. */
  Optional<String> read(String name) {
    Path file = folder.resolve(name);
    try {
      return Files.exists(file) ? Optional.of(Files.readString(file).strip()) : Optional.empty();
    } catch (IOException e) {
      throw unusable(e);
    }
  }

  /** Replaces a file of the folder with this line, atomically and durably. */
  void write(String name, String line) {
    String temporary = name + ".tmp";
    try {
      var storage = FileStorage.open(folder);
      Files.deleteIfExists(folder.resolve(temporary));
      try (var file = storage.openForAppend(temporary)) {
        file.append(ByteBuffer.wrap((line + "\n").getBytes(StandardCharsets.UTF_8)));
        file.force();
      }
      storage.rename(temporary, name);
      storage.forceFolder();
    } catch (IOException e) {
      throw unusable(e);
    }
  }

  private SettingsException unusable(IOException e) {
    return StartFailures.of(
        "troupe.data-directory = %s cannot be used: %s".formatted(folder, e.getMessage()), e);
  }

  /** Tests by writing, because permissions do not reveal a full or read-only disk. */
  private void writable() {
    try {
      Files.createDirectories(folder);
      Files.delete(Files.createTempFile(folder, "writable", ".probe"));
    } catch (IOException e) {
      String message =
          "troupe.data-directory = %s cannot be written (%s): name a writable folder"
              .formatted(folder, e);
      throw leadsThroughAFile() ? new SettingsException(message) : StartFailures.of(message, e);
    }
  }

  private boolean leadsThroughAFile() {
    return Stream.iterate(folder, Objects::nonNull, Path::getParent).anyMatch(Files::isRegularFile);
  }
}
