package dev.troupe.simulation.journal;

import dev.troupe.journal.state.LogDurableStateStore;
import dev.troupe.journal.tools.JournalFolder;
import dev.troupe.journal.tools.JournalImport;
import dev.troupe.journal.tools.JournalView;
import dev.troupe.log.segment.LogRepair;
import dev.troupe.log.storage.AppendFile;
import dev.troupe.log.storage.FileStorage;
import dev.troupe.log.storage.Storage;
import dev.troupe.simulation.SimulatedNode;
import java.io.IOException;
import java.io.StringReader;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Does what the {@code troupe log} commands do, on the disk of a node that is down. The simulation
 * needs {@code instantTestDiskAccess()}, so that this takes no time.
 */
final class Operator {

  static final String JOURNAL = "journal";
  static final String STATES = LogDurableStateStore.IDENTIFIER;

  private interface DiskWork {
    void run() throws IOException;
  }

  private final SimulatedNode node;

  Operator(SimulatedNode node) {
    this.node = node;
  }

  /** Returns why the journal or the state store cannot be opened, if that is so. */
  Optional<String> openFailure() {
    try {
      for (String folder : List.of(JOURNAL, STATES)) {
        JournalView.open(node.disk().folder(folder)).close();
      }
      return Optional.empty();
    } catch (IOException failure) {
      return Optional.of(failure.getMessage());
    }
  }

  void repair() throws IOException {
    onHealthyDisk(
        () -> {
          for (String name : List.of(JOURNAL, STATES)) {
            Storage folder = node.disk().folder(name);
            for (LogRepair.Step step : LogRepair.plan(folder, JournalFolder.durable(folder))) {
              if (step.isPossible()) {
                LogRepair.apply(folder, step);
                if (step.wasDurable()) {
                  JournalFolder.putAsideIndexes(folder, step.end());
                }
              }
            }
          }
        });
  }

  /** Replaces the journal by an import of its export. */
  void exportAndImport() throws IOException {
    var lines = new StringBuilder();
    try (var journal = JournalView.open(node.disk().folder(JOURNAL))) {
      journal.export(line -> lines.append(line.toJson()).append('\n') != null);
    }

    Path imported = Files.createTempDirectory("imported-journal");
    try {
      JournalImport.create(imported, new StringReader(lines.toString()), count -> {});
      onHealthyDisk(() -> replaceJournal(imported));
    } finally {
      try (var files = Files.walk(imported)) {
        for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
          Files.delete(file);
        }
      }
    }
  }

  private void replaceJournal(Path imported) throws IOException {
    Storage folder = node.disk().folder(JOURNAL);
    for (String file : folder.list()) {
      folder.delete(file);
    }
    for (String file : FileStorage.open(imported).list()) {
      try (AppendFile copy = folder.openForAppend(file)) {
        copy.append(ByteBuffer.wrap(Files.readAllBytes(imported.resolve(file))));
      }
    }
  }

  private void onHealthyDisk(DiskWork work) throws IOException {
    node.disk().repair();
    work.run();
    node.disk().restore(node.disk().backup()); // makes everything durable
  }

  long usedBytes(String name) throws IOException {
    Storage folder = node.disk().folder(name);
    long bytes = 0;
    for (String file : folder.list()) {
      bytes += folder.size(file);
    }
    return bytes;
  }
}
