package dev.troupe.clusterjournal.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.troupe.clusterjournal.protocol.Archive.Data;
import dev.troupe.clusterjournal.protocol.Archive.Mark;
import dev.troupe.clusterjournal.protocol.Archive.Point;
import dev.troupe.clusterjournal.protocol.Archive.Section;
import dev.troupe.clusterjournal.protocol.Journal;
import dev.troupe.consensus.replicatedlog.Entry;
import dev.troupe.consensus.replicatedlog.Transcript;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ChainTest {
  @TempDir private Path path;
  private BackupFolder folder;

  /** The id of each point is the serial number of its increment. */
  private Point last = point(0, 0);

  @BeforeEach
  void createFolder() throws IOException {
    folder = new BackupFolder(path, 42).check(0);
  }

  private static Point point(long serial, long second) {
    return new Point(
        serial, second * 1000, 1, 0, new TreeMap<>(Map.of("g", new Mark(serial, 1, 0))));
  }

  private static Path write(Path file, Object... records) throws IOException {
    try (var to = new DataOutputStream(new GZIPOutputStream(Files.newOutputStream(file)))) {
      for (Object record : records) {
        byte[] bytes = Journal.CODEC.bytes(record);
        to.writeInt(bytes.length);
        to.write(bytes);
      }
    }
    return file;
  }

  private void increments(long... seconds) throws IOException {
    for (long second : seconds) {
      long serial = last.id() + 1;
      var entries =
          new Transcript(Optional.empty(), List.of(new Entry(serial, 1, new Entry.Blank())));
      Point next = point(serial, second);
      write(
          folder.increment(serial),
          last,
          new Section("g", false, serial, 3),
          new Data(entries.bytes(), 0, 0),
          next);
      last = next;
    }
  }

  private Path base(long second) throws IOException {
    increments(second);
    return write(
        folder.base(last.id(), last.time()), last, new Section("g", true, last.id(), 3), last);
  }

  private long restored(long second) throws IOException {
    return restored(Optional.of(Instant.ofEpochSecond(second)));
  }

  private long restored(Optional<Instant> until) throws IOException {
    Chain chain = Chain.select(path, until);
    chain.verify();
    return chain.target().orElseThrow().id();
  }

  private static void truncate(Path file, int length) throws IOException {
    Files.write(file, Arrays.copyOf(Files.readAllBytes(file), length));
  }

  @Test
  void clockThatWasSetBackRestoresNoLaterState() throws IOException {
    base(100);
    increments(110, 120, 130, 112, 122);
    base(200);
    base(113);
    base(220);
    assertThat(restored(112)).isEqualTo(2);
    assertThat(restored(115)).isEqualTo(2);
  }

  @Test
  void clockThatWasAheadHidesNoLaterState() throws IOException {
    base(100);
    increments(1_000_000, 120, 130);
    base(1_000_000);
    base(150);
    increments(160, 170);
    assertThat(restored(125)).isEqualTo(3);
    assertThat(restored(165)).isEqualTo(7);
  }

  @Test
  void copyThatStoppedBeforeTheIncrementsOfItsNewestBaseIsRejected() throws IOException {
    base(100);
    base(110);
    Files.delete(folder.increment(2));
    assertThatThrownBy(() -> Chain.verify(path)).hasMessageContaining("000002.gz");
    assertThatThrownBy(() -> restored(Optional.empty())).hasMessageContaining("000002.gz");
    assertThat(restored(110)).isEqualTo(2);
  }

  @Test
  void damagedBaseKeepsItsTimeAndItsRemedyLosesNothing() throws IOException {
    base(100);
    Path newest = base(110);
    increments(120);
    for (int length : List.of((int) Files.size(newest) - 1, 5)) {
      truncate(newest, length);
      assertThatThrownBy(() -> restored(Optional.empty()))
          .hasMessageContaining("move it out of the folder")
          .isInstanceOfSatisfying(
              Chain.DamagedException.class,
              it -> assertThat(it.reaches()).isBetween(110_000L, 120_000L));
    }
    Files.delete(newest);
    assertThat(restored(Optional.empty())).isEqualTo(3);
  }

  @Test
  void damagedIncrementIsReportedWithTheTimesThatRemain() throws IOException {
    base(10);
    increments(20, 30, 40);
    base(50);
    truncate(folder.increment(3), (int) Files.size(folder.increment(3)) - 1);
    assertThatThrownBy(() -> Chain.verify(path))
        .hasMessageContainingAll(
            "000003.gz", "until 1970-01-01T00:00:20Z", "from 1970-01-01T00:00:50Z");
    assertThat(restored(20)).isEqualTo(2);
  }

  @Test
  void flippedBitIsHarmlessOrItsFileIsNamed() throws IOException {
    Path base = base(100);
    increments(110, 120);
    var random = new Random(1);
    for (Path file : List.of(base, folder.increment(2), folder.increment(3))) {
      byte[] intact = Files.readAllBytes(file);
      for (int at = 0; at < intact.length; at++) {
        byte[] flipped = intact.clone();
        flipped[at] ^= (byte) (1 << random.nextInt(8));
        Files.write(file, flipped);
        try {
          assertThat(restored(Optional.empty())).as("%s at %d", file, at).isEqualTo(3);
        } catch (IllegalArgumentException e) {
          assertThat(e).hasMessageContaining(file + " is not a complete backup");
        }
      }
      Files.write(file, intact);
    }
  }
}
