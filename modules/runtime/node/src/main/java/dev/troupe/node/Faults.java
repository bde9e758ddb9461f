package dev.troupe.node;

import dev.troupe.core.node.NodeContext;
import dev.troupe.core.settings.SettingsException;
import dev.troupe.log.storage.Storage;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;

/** The faults that a launcher injects into a node under test. A production node has none. */
record Faults(Optional<FaultyClocks> clocks, Optional<FaultyDisk> disk) {

  static final Faults NONE = new Faults(Optional.empty(), Optional.empty());

  /**
   * Reads the initial faults from this process's system properties.
   *
   * @throws SettingsException if they are malformed
   */
  static Faults ofThisProcess() {
    return new Faults(
        Optional.ofNullable(System.getProperty("troupe.faulty-clocks")).map(FaultyClocks::after),
        Optional.ofNullable(System.getProperty("troupe.faulty-disk"))
            .map(line -> new FaultyDisk(FaultyDisk.Condition.parse(line))));
  }

  /**
   * Applies a command line sent by the launcher.
   *
   * @throws SettingsException if it is malformed
   */
  void change(String line) {
    if (line.startsWith(FaultyDisk.Condition.WORD)) {
      disk.ifPresent(it -> it.change(FaultyDisk.Condition.parse(line)));
    } else {
      clocks.ifPresent(it -> it.change(FaultyClocks.Change.parse(line)));
    }
  }

  /** Wraps a node's context so that it uses the faulty clocks, if any. */
  NodeContext over(NodeContext node) {
    return clocks.map(it -> it.over(node)).orElse(node);
  }

  /**
   * Wraps a folder so that it is on the faulty disk, if any.
   *
   * @param data the node's data folder, which contains it
   */
  Storage over(Storage folder, Path data, String name) throws IOException {
    return disk.isPresent() ? disk.get().over(folder, data, name) : folder;
  }
}
