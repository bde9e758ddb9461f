package dev.troupe.clusterjournal;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.clusterjournal.protocol.Admin.Erase;
import dev.troupe.clusterjournal.protocol.Journal;
import dev.troupe.clusterjournal.protocol.Journal.AdvancePosition;
import dev.troupe.clusterjournal.protocol.Journal.Append;
import dev.troupe.clusterjournal.protocol.Journal.Change;
import dev.troupe.clusterjournal.protocol.Journal.Changes;
import dev.troupe.clusterjournal.protocol.Journal.Claim;
import dev.troupe.clusterjournal.protocol.Journal.Event;
import dev.troupe.clusterjournal.state.GroupFiles;
import dev.troupe.clusterjournal.state.JournalMachine;
import dev.troupe.consensus.replicatedlog.FeatureLevel;
import dev.troupe.log.lsm.LsmTree;
import dev.troupe.log.storage.FileStorage;
import dev.troupe.log.storage.Storage;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Measures one replica's table files against its live data, with the real state machine and files
 * but without a log. {@code -Dtroupe.actors} sets the number of short-lived actors.
 *
 * <p>With 100,000 actors that each write three events of 200 bytes, and of which nine in ten are
 * erased, 9.9 MB of live data took 12.1 MB on disk, and 27.1 MB at the peak. With 1,000,000, 99 MB
 * took 130 MB, and 216 MB at the peak.
 */
@Tag("slow")
class DiskUseTest implements GroupFiles.Helper {

  private static final int ACTORS = Integer.getInteger("troupe.actors", 2000);
  private static final int EVENTS = 3;
  private static final int EVENT_BYTES = 200;
  private static final int CONSTANT_BYTES = 64 << 10;

  /** About the default {@code snapshot-every}. */
  private static final int ACTORS_PER_SNAPSHOT = Math.min(8000, ACTORS / 4);

  @TempDir private Path folder;
  private Storage storage;
  private JournalMachine machine;
  private long index;
  private long peakBytes;

  @Override
  public void fetch(List<String> files) {
    throw new AssertionError(files);
  }

  @Override
  public void damaged(GroupFiles files, IOException cause) {
    throw new AssertionError(cause);
  }

  @Override
  public void merge(LsmTree.Writing writing) {
    try {
      writing.write();
      peakBytes = Math.max(peakBytes, diskBytes());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private void apply(Change... changes) {
    var encoded = Stream.of(changes).map(Journal.CODEC::bytes).toList();
    machine.apply(++index, Journal.CODEC.bytes(new Changes(encoded)));
  }

  private void snapshot() throws IOException {
    machine.beginSnapshot().writeTo(new ByteArrayOutputStream());
    machine.snapshotSaved();
  }

  private long diskBytes() throws IOException {
    long bytes = 0;
    for (String file : storage.list()) {
      assertThat(storage.size(file)).isLessThan(JournalMachine.MAX_FILE_BYTES + (8 << 20));
      bytes += storage.size(file);
    }
    return bytes;
  }

  /**
   * Of ten actors, one stays, one is erased after its data was flushed, and eight before. Live data
   * is counted as the Javadoc of the package {@code replica} defines it.
   */
  @Test
  void filesShrinkToTwiceTheLiveDataPlusAConstant() throws IOException {
    storage = FileStorage.open(folder);
    machine = new JournalMachine(storage, this, Duration.ZERO);
    machine.featureLevelIs(FeatureLevel.NEWEST);
    var events =
        LongStream.rangeClosed(1, EVENTS)
            .mapToObj(number -> new Event(number, List.of(), new byte[EVENT_BYTES]))
            .toList();
    IntFunction<String> ids = number -> "Session|" + (10_000_000 + number);
    long live = 0;
    for (int i = 0; i < ACTORS; i++) {
      String id = ids.apply(i);
      apply(new Claim(id, 1, 1), new Append(id, 1, events));
      live +=
          i % 10 == 0 ? 80 + 3 * id.length() + EVENTS * (EVENT_BYTES + 55 + 2 * id.length()) : 0;
      if (i % 10 > 1) {
        apply(new Erase(id, 1, 0, Long.MAX_VALUE, List.of()));
      }
      if ((i + 1) % ACTORS_PER_SNAPSHOT == 0 || i + 1 == ACTORS) {
        snapshot();
        for (int old = i - i % ACTORS_PER_SNAPSHOT; old <= i; old++) {
          if (old % 10 == 1) {
            apply(new Erase(ids.apply(old), 1, 0, Long.MAX_VALUE, List.of()));
          }
        }
      }
    }
    for (int tick = 0; tick < 6; tick++) { // as Maintenance does in an idle group
      if (machine.files().needsCheckpoint()) {
        apply(AdvancePosition.CHECKPOINT);
        snapshot();
      }
      machine.files().scrub();
    }
    machine.close();
    System.getLogger("disk use")
        .log(
            System.Logger.Level.INFO,
            "%d actors: %d bytes live, %d on disk, %d at the peak"
                .formatted(ACTORS, live, diskBytes(), peakBytes));
    assertThat(diskBytes()).isLessThan(2 * live + CONSTANT_BYTES);
  }
}
