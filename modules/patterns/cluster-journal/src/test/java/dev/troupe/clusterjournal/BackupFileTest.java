package dev.troupe.clusterjournal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.troupe.clusterjournal.backup.BackupFile;
import dev.troupe.clusterjournal.backup.BackupReader;
import dev.troupe.clusterjournal.protocol.Journal;
import dev.troupe.clusterjournal.protocol.Journal.BackupBegun;
import dev.troupe.clusterjournal.protocol.Journal.BackupEnded;
import dev.troupe.clusterjournal.protocol.Journal.BeginRestore;
import dev.troupe.clusterjournal.protocol.Journal.EndRestore;
import dev.troupe.clusterjournal.protocol.Journal.Entity;
import dev.troupe.clusterjournal.protocol.Journal.Event;
import dev.troupe.clusterjournal.protocol.Journal.Found;
import dev.troupe.clusterjournal.protocol.Journal.Placed;
import dev.troupe.clusterjournal.protocol.Journal.PlacedState;
import dev.troupe.clusterjournal.protocol.Journal.Restore;
import dev.troupe.clusterjournal.protocol.Journal.SavePart;
import dev.troupe.clusterjournal.protocol.Journal.Snapshot;
import java.net.URL;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.apache.pekko.NotUsed;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.Source;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Backups and restore commands of version 1 keep their meaning. */
class BackupFileTest {

  private static final ActorTestKit KIT = ActorTestKit.create();
  private static final byte[] BYTES = {1, 2, 3};

  private static final Entity ENTITY =
      new Entity(
          "Cart|a",
          3,
          1,
          List.of(new Placed(5000, new Event(2, List.of("fruit"), BYTES))),
          Optional.of(new PlacedState(6000, 4, List.of("new"), BYTES)),
          new Found(new Snapshot(2, 99), 1));

  private static final List<Object> RECORDS =
      List.of(
          new BackupBegun(9),
          ENTITY,
          new SavePart("Cart|a", 0, new Snapshot(2, 99), 0, 1, BYTES),
          new BackupEnded(7000));

  private static final List<Object> IN_THE_LOG =
      List.of(new BeginRestore(9), new Restore(9, ENTITY), new EndRestore(9, 7000));

  @AfterAll
  static void stop() {
    KIT.shutdownTestKit();
  }

  private static List<String> lines(List<Object> records) {
    return records.stream().map(it -> HexFormat.of().formatHex(Journal.CODEC.bytes(it))).toList();
  }

  private static List<Object> read(Path file) throws Exception {
    return Source.unfoldResource(
            () -> new BackupReader(file), BackupReader::next, BackupReader::close)
        .runWith(Sink.seq(), KIT.system())
        .toCompletableFuture()
        .get(30, TimeUnit.SECONDS);
  }

  private static void write(Path file, List<Object> records) throws Exception {
    new BackupFile(file, KIT.system())
        .write(Source.from(records), 0)
        .toCompletableFuture()
        .get(30, TimeUnit.SECONDS);
  }

  /** With {@code -Dtroupe.golden=FOLDER} the golden file is written there. */
  @Test
  void backupOfVersionOneIsRead() throws Exception {
    String folder = System.getProperty("troupe.golden");
    if (folder != null) {
      write(Path.of(folder, "backup-1.gz"), RECORDS);
    }
    URL golden = BackupFileTest.class.getResource("backup-1.gz");
    assertThat(lines(read(Path.of(golden.toURI())))).isEqualTo(lines(RECORDS));
  }

  @Test
  void restoreCommandsKeepTheirStoredForm() throws Exception {
    var lines = String.join("\n", lines(IN_THE_LOG));
    StoredFormTest.write("restore-1.txt", lines);
    assertThat(lines).isEqualTo(StoredFormTest.golden("restore-1.txt"));
    for (String line : lines.split("\n")) {
      byte[] stored = HexFormat.of().parseHex(line);
      assertThat(Journal.CODEC.bytes(Journal.CODEC.message(stored))).isEqualTo(stored);
    }
  }

  @Test
  void secondBackupToTheSameFileIsRejectedAndLeavesTheFirstIntact(@TempDir Path folder)
      throws Exception {
    Path file = folder.resolve("backup.gz");
    var hasStarted = new CompletableFuture<Void>();
    var records = new CompletableFuture<Source<Object, NotUsed>>();
    Source<Object, NotUsed> slow =
        Source.completionStageSource(records)
            .mapMaterializedValue(
                any -> {
                  hasStarted.complete(null);
                  return NotUsed.getInstance();
                });
    var first = new BackupFile(file, KIT.system()).write(slow, 0).toCompletableFuture();
    hasStarted.get(30, TimeUnit.SECONDS);

    assertThatThrownBy(() -> write(file, RECORDS.subList(0, 1)))
        .hasStackTraceContaining("another backup is writing " + file);

    records.complete(Source.from(RECORDS));
    first.get(30, TimeUnit.SECONDS);
    assertThat(read(file)).hasSize(4);
  }

  @Test
  void existingFileIsNotOverwritten(@TempDir Path folder) throws Exception {
    Path file = folder.resolve("backup.gz");
    write(file, RECORDS);
    assertThatThrownBy(() -> write(file, RECORDS.subList(0, 1)))
        .hasStackTraceContaining(file + " already exists");
    assertThat(read(file)).hasSize(4);
    assertThat(folder).isDirectoryNotContaining("glob:**.part");
  }
}
