package dev.troupe.journal;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import dev.troupe.journal.store.StoreSettings;
import dev.troupe.log.segment.LogSettings;
import dev.troupe.log.wal.FsyncPolicy;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Supplier;

/**
 * The settings of the journal plugin; see {@code reference.conf} for each key.
 *
 * @param folder where the log is
 * @param store how events are kept
 * @param commitDispatcher the dispatcher of the committer
 * @param replayDispatcher the dispatcher on which events are read
 */
public record JournalSettings(
    String folder, StoreSettings store, String commitDispatcher, String replayDispatcher) {

  private static final List<String> KEYS =
      List.of(
          "class",
          "plugin-dispatcher",
          "event-adapters",
          "event-adapter-bindings",
          "folder",
          "fsync",
          "fsync-interval",
          "segment-size",
          "checkpoint-interval",
          "cleaner-threshold",
          "reserve",
          "consumer-lag",
          "commit-dispatcher",
          "replay-dispatcher");

  /**
   * Reads the settings from an ActorSystem's configuration.
   *
   * @param all the whole configuration
   * @param path the plugin's section; missing keys fall back to {@code troupe.journal}
   * @throws IllegalArgumentException for an unknown key or an invalid value, naming the key
   */
  public static JournalSettings from(Config all, String path) {
    return from(all, path, "pekko.persistence.journal-plugin-fallback");
  }

  /**
   * @param fallback the section of the keys that Pekko reads from every such plugin
   */
  static JournalSettings from(Config all, String path, String fallback) {
    refuseUnknownKeys(all, path, fallback, KEYS);
    Section section =
        new Section(all.getConfig(path).withFallback(all.getConfig("troupe.journal")), path);
    FsyncPolicy fsync = section.read("fsync", () -> fsync(section));
    long segmentBytes = section.bytes("segment-size");
    LogSettings log =
        section.read("segment-size", () -> new LogSettings(segmentBytes, Optional.empty(), fsync));
    long checkpointBytes = section.bytes("checkpoint-interval");
    // Checked alone first, so that the error names its key.
    section.read("checkpoint-interval", () -> new StoreSettings(log, checkpointBytes, 0));
    Supplier<StoreSettings> cleaning =
        () ->
            new StoreSettings(
                log, checkpointBytes, section.config().getDouble("cleaner-threshold"));
    StoreSettings store = section.read("cleaner-threshold", cleaning);
    long reserve = section.bytes("reserve");
    long lag = section.bytes("consumer-lag");
    failsWhenDiskIsFull(all); // An invalid value is rejected with the other settings.
    return new JournalSettings(
        DataFolders.of(all, section.text("folder")),
        store.withReserve(reserve).withConsumerLag(lag),
        section.text("commit-dispatcher"),
        section.text("replay-dispatcher"));
  }

  /** Returns whether the node needs this journal. Gossip reports the failure of its own. */
  static boolean isEssential(String plugin) {
    return !plugin.equals("troupe.gossip-journal");
  }

  /** Returns whether a full disk fails a write instead of rejecting it. */
  static boolean failsWhenDiskIsFull(Config all) {
    Section shared = new Section(all.getConfig("troupe.persistence"), "troupe.persistence");
    return shared.read("on-disk-full", () -> failsWhenDiskIsFull(shared));
  }

  private static boolean failsWhenDiskIsFull(Section section) {
    String reaction = section.config().getString("on-disk-full");
    return switch (reaction) {
      case "reject" -> false;
      case "fail" -> true;
      default ->
          throw new IllegalArgumentException("it is " + reaction + ", and must be reject or fail");
    };
  }

  private static FsyncPolicy fsync(Section section) {
    String policy = section.config().getString("fsync");
    return switch (policy) {
      case "always" -> new FsyncPolicy.Always();
      case "interval" ->
          section.read(
              "fsync-interval",
              () -> new FsyncPolicy.Interval(section.config().getDuration("fsync-interval")));
      case "never" -> new FsyncPolicy.Never();
      default ->
          throw new IllegalArgumentException(
              "it is " + policy + ", and must be always, interval or never");
    };
  }

  /**
   * Refuses keys that are neither the plugin's nor Pekko's.
   *
   * @param all the whole configuration
   * @param path the plugin's section
   * @param fallback the section of the keys that Pekko reads from every such plugin
   * @param keys the plugin's own keys
   */
  public static void refuseUnknownKeys(
      Config all, String path, String fallback, List<String> keys) {
    TreeSet<String> unknown = new TreeSet<>(all.getConfig(path).root().keySet());
    keys.forEach(unknown::remove);
    unknown.removeAll(all.getConfig(fallback).root().keySet());
    if (!unknown.isEmpty()) {
      throw new IllegalArgumentException(
          "unknown key %s.%s; known are %s and the keys of %s"
              .formatted(path, unknown.first(), keys, fallback));
    }
  }

  private record Section(Config config, String path) {

    /** Reads a value, naming the key if it is invalid. */
    <T> T read(String key, Supplier<T> reader) {
      try {
        return reader.get();
      } catch (ImpossibleValueException named) {
        throw named;
      } catch (ConfigException | IllegalArgumentException impossible) {
        throw new ImpossibleValueException(path + "." + key, impossible);
      }
    }

    long bytes(String key) {
      return read(key, () -> config.getBytes(key));
    }

    String text(String key) {
      String value = read(key, () -> config.getString(key));
      if (value.isBlank()) {
        throw new ImpossibleValueException(
            path + "." + key, new IllegalArgumentException("it is empty"));
      }
      return value;
    }
  }

  private static final class ImpossibleValueException extends IllegalArgumentException {
    private static final long serialVersionUID = 1;

    private ImpossibleValueException(String key, RuntimeException cause) {
      super("impossible value of " + key + ": " + cause.getMessage(), cause);
    }
  }
}
