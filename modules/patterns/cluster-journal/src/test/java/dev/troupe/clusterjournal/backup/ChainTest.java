package dev.troupe.clusterjournal.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.troupe.clusterjournal.backup.Verification.Period;
import dev.troupe.clusterjournal.protocol.Archive.Data;
import dev.troupe.clusterjournal.protocol.Archive.Details;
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
import java.nio.file.StandardCopyOption;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.LongStream;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Folders with one point for each increment, about a second apart. */
class ChainTest {
  private static final String GROUP = "cluster-journal-0";

  @TempDir private Path path;
  private BackupFolder folder;
  private int format = 6;

  private Point last;

  /** The id of a point is its log index plus this. */
  private long idOffset;

  private long origin;
  private long serial;
  private String completeBase = "";

  /** By the id of their last point. */
  private final Map<Long, Path> increments = new TreeMap<>();

  @BeforeEach
  void createFolder() throws IOException {
    folder = new BackupFolder(path, 42).prepare(0);
  }

  private Point next(double second) {
    long index = last == null ? 1 : PointName.of(last).index() + 1;
    long at = Math.round(second * 1000);
    var details =
        Optional.of(new Details(at, 1000, completeBase, List.of())).filter(any -> format == 6);
    return new Point(
        index + idOffset,
        at,
        origin,
        0,
        new TreeMap<>(Map.of(GROUP, new Mark(index, 1, 0))),
        details);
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

  private Path nextSerialFile() {
    return folder.incrementFolder().resolve("%06d.gz".formatted(++serial));
  }

  private void increments(double... seconds) throws IOException {
    for (double second : seconds) {
      Point next = next(second);
      long index = PointName.of(next).index();
      var entries =
          new Transcript(Optional.empty(), List.of(new Entry(index, 1, new Entry.Blank())));
      Path file = format == 6 ? folder.increment(last.id(), PointName.of(next)) : nextSerialFile();
      write(file, last, new Section(GROUP, false, index, 3), new Data(entries.bytes(), 0, 0), next);
      increments.put(next.id(), file);
      last = next;
    }
  }

  /** Begins a chain, as at the start and after a break. */
  private Path firstBase(double second) throws IOException {
    completeBase = "";
    origin = format == 6 ? next(second).id() : 1000 + serial;
    last = next(second);
    if (format == 5) {
      write(nextSerialFile(), last, last);
    }
    return writeBase();
  }

  private Path base(double second) throws IOException {
    increments(second);
    return writeBase();
  }

  private Path writeBase() throws IOException {
    completeBase = PointName.of(last).toString();
    String time =
        DateTimeFormatter.ofPattern("uuuuMMdd'T'HHmmss'Z'")
            .withZone(ZoneOffset.UTC)
            .format(last.time());
    Path file =
        format == 6
            ? folder.base(PointName.of(last))
            : path.resolve("journal-42-%06d-%s.gz".formatted(serial, time));
    return write(file, last, new Section(GROUP, true, last.id(), 3), last);
  }

  private static Instant time(double second) {
    return Instant.ofEpochMilli(Math.round(second * 1000));
  }

  private long restored(double second) throws IOException {
    return restored(Optional.of(time(second)));
  }

  private long restored(Optional<Instant> until) throws IOException {
    Chain chain = Chain.select(path, until);
    chain.verify(step -> {});
    return chain.target().orElseThrow().id();
  }

  private long newest() throws IOException {
    return restored(Optional.empty());
  }

  private Verification.Result verified() throws IOException {
    return Verification.of(path, step -> {});
  }

  private static Period period(double from, double until) {
    return new Period(time(from), time(until));
  }

  private static void truncate(Path file, int length) throws IOException {
    Files.write(file, Arrays.copyOf(Files.readAllBytes(file), length));
  }

  @ParameterizedTest
  @ValueSource(ints = {5, 6})
  void clockThatWasSetBackRestoresNoLaterState(int format) throws IOException {
    this.format = format;
    firstBase(10);
    increments(11, 12, 13, 11.2, 12.2);
    base(13.2);
    base(11.3);
    base(12.3);

    assertThat(restored(11.25)).isEqualTo(2);
    assertThat(restored(11.5)).isEqualTo(2);
    assertThat(newest()).isEqualTo(9);
    assertThat(verified().periods().getLast().until()).isEqualTo(time(12.3));
    assertThat(restored(12.3)).as("the time that names the newest point").isEqualTo(9);
  }

  @ParameterizedTest
  @ValueSource(ints = {5, 6})
  void clockThatWasAheadHidesNoLaterState(int format) throws IOException {
    this.format = format;
    firstBase(10);
    increments(1_000_000, 12, 13);
    base(1_000_001);
    base(15);
    increments(16, 17);

    assertThat(restored(12.5)).isEqualTo(3);
    assertThat(restored(16.5)).isEqualTo(7);
    assertThat(newest()).isEqualTo(8);
  }

  @Test
  void laterBranchWithAShorterLogIsNotHiddenByTheAbandonedOne() throws IOException {
    firstBase(10);
    increments(11);
    Point snapshot = last;
    increments(12, 13, 14, 15);
    last = snapshot;
    idOffset = 100;
    increments(600, 601);

    assertThat(verified().intact().periods().getLast().until()).isEqualTo(time(601));
    assertThat(restored(601)).isEqualTo(104);
    assertThatThrownBy(this::newest).hasMessageContainingAll("two branches", time(601).toString());
  }

  @ParameterizedTest
  @ValueSource(ints = {5, 6})
  void timeWithoutAPointIsAGapAndIsRefused(int format) throws IOException {
    this.format = format;
    firstBase(10);
    increments(11, 600, 601);

    assertThat(verified().intact().periods()).containsExactly(period(10, 11), period(600, 601));
    assertThatThrownBy(() -> restored(590))
        .hasMessageContaining("no point between %s and %s", time(11), time(600));
    assertThat(restored(11)).isEqualTo(2);
    assertThat(restored(600.5)).isEqualTo(3);
    assertThatThrownBy(() -> restored(602)).hasMessageContaining("before it is " + time(601));
  }

  @ParameterizedTest
  @ValueSource(ints = {5, 6})
  void missingBaseAfterABreakFailsTheVerificationAndTheRestore(int format) throws IOException {
    this.format = format;
    firstBase(10);
    increments(11);
    Files.delete(firstBase(20));
    increments(21, 22);

    assertThat(verified().faults()).anyMatch(it -> it.contains("lacks the base of " + time(20)));
    assertThatThrownBy(this::newest)
        .isInstanceOf(Chain.DamagedException.class)
        .hasMessageContaining("restore to a time until " + time(11));
    assertThatThrownBy(() -> restored(21.5)).isInstanceOf(Chain.DamagedException.class);
    assertThat(restored(11)).isEqualTo(2);
  }

  @Test
  void baseThatLaterPointsNameIsMissedButOneThatFailedIsNot() throws IOException {
    firstBase(10);
    Files.delete(firstBase(20));
    completeBase = "";
    increments(21, 22);
    firstBase(30);
    assertThat(verified().faults()).isEmpty();
    Path deleted = base(31);
    increments(32, 33);
    Files.delete(deleted);

    assertThat(verified().faults()).containsExactly(deleted + " is missing");
    assertThat(newest()).isEqualTo(8);
  }

  @Test
  void mergedVolumesOfTheEarlierFormatAreOrderedByTheLog() throws IOException {
    format = 5;
    firstBase(10);
    increments(11, 12);
    base(13);
    serial = 0;
    firstBase(20);
    increments(21);

    assertThat(newest()).isEqualTo(6);
  }

  @Test
  void bothFormatsShareAFolderThroughAnUpgradeAndARollback() throws IOException {
    for (int each : List.of(5, 6, 5)) {
      format = each;
      double start = last == null ? 10 : last.at() / 1000.0 + 10;
      firstBase(start);
      increments(start + 1);
      assertThat(newest()).isEqualTo(last.id());
    }

    assertThat(verified().intact().periods())
        .containsExactly(period(10, 11), period(21, 22), period(32, 33));
    assertThat(restored(10.5)).isEqualTo(1);
  }

  @Test
  void earlierFormatEndsWithAFileThatOnlyItsReleaseRefuses() throws IOException {
    format = 5;
    firstBase(10);
    increments(11);
    var earlier = new SerialFiles(folder);

    earlier.close();
    earlier.close();

    assertThat(earlier.increments().keySet()).containsExactly(1L, 2L, 3L);
    assertThatThrownBy(() -> BackupReader.firstPoint(earlier.increments().get(3L)))
        .isInstanceOf(IllegalArgumentException.class);
    assertThat(restored(11)).isEqualTo(2);
    assertThatThrownBy(this::newest).hasMessageContaining("lacks the base that follows");
    assertThat(verified().faults()).hasSize(1);

    format = 6;
    firstBase(20);
    assertThat(newest()).isEqualTo(3);
    assertThat(verified().intact().periods()).containsExactly(period(10, 11), period(20, 20));
  }

  @Test
  void branchOfANodeThatStoppedHidesNoCloserPoint() throws IOException {
    firstBase(10);
    Point fork = last;
    increments(11, 12, 13, 14);
    var entries = LongStream.rangeClosed(2, 4).mapToObj(it -> new Entry(it, 1, new Entry.Blank()));
    var end =
        new Point(
            99,
            13_500,
            1,
            0,
            new TreeMap<>(Map.of(GROUP, new Mark(4, 1, 0))),
            next(13.5).details());
    write(
        folder.increment(1, PointName.of(end)),
        fork,
        new Section(GROUP, false, 4, 3),
        new Data(new Transcript(Optional.empty(), entries.toList()).bytes(), 0, 0),
        end);

    assertThat(verified().intact().periods()).containsExactly(period(10, 14));
    assertThat(newest()).isEqualTo(5);
    assertThat(restored(13.2)).isEqualTo(4);
    assertThat(restored(13.5)).isEqualTo(99);
  }

  @Test
  void incrementThatIsMissingBeforeABaseDoesNotAffectLaterTimes() throws IOException {
    firstBase(10);
    increments(11, 12);
    base(13);
    increments(14, 15);
    Files.delete(increments.get(3L));

    assertThat(verified().periods()).containsExactly(period(10, 11), period(13, 15));
    assertThat(restored(14.5)).isEqualTo(5);
    assertThatThrownBy(() -> restored(12.5)).isInstanceOf(Chain.DamagedException.class);
  }

  @ParameterizedTest
  @ValueSource(ints = {5, 6})
  void copyThatStoppedBeforeTheIncrementsOfItsNewestBaseIsRejected(int format) throws IOException {
    this.format = format;
    firstBase(10);
    base(11);
    Files.delete(increments.get(2L));

    String missing = "lacks the increment that ends at " + time(11);
    assertThatThrownBy(() -> verified().intact()).hasMessageContaining(missing);
    assertThatThrownBy(this::newest).hasMessageContaining(missing);
    assertThat(restored(11)).isEqualTo(2);
  }

  @ParameterizedTest
  @ValueSource(ints = {5, 6})
  void damagedBaseIsRefusedAndItsRemedyLosesNothing(int format) throws IOException {
    this.format = format;
    firstBase(10);
    Path newest = base(11);
    increments(12);
    truncate(newest, (int) Files.size(newest) - 1);

    assertThatThrownBy(this::newest)
        .isInstanceOf(Chain.DamagedException.class)
        .hasMessageContaining("move it out of the folder");
    truncate(newest, 5);
    assertThat(verified().faults()).anyMatch(it -> it.startsWith(newest + " is not a complete"));
    Files.delete(newest);
    assertThat(newest()).isEqualTo(3);
  }

  @ParameterizedTest
  @ValueSource(ints = {5, 6})
  void damagedIncrementIsReportedWithTheTimesThatRemain(int format) throws IOException {
    this.format = format;
    firstBase(10);
    increments(11, 12, 13);
    base(14);
    truncate(increments.get(3L), (int) Files.size(increments.get(3L)) - 1);

    assertThat(verified().faults().getFirst()).startsWith(increments.get(3L).toString());
    assertThat(verified().periods()).containsExactly(period(10, 11), period(14, 14));
    assertThat(restored(11)).isEqualTo(2);
    assertThatThrownBy(() -> restored(12.5)).isInstanceOf(Chain.DamagedException.class);
  }

  @Test
  void fileUnderTheNameOfAnotherIsDamage() throws IOException {
    firstBase(10);
    increments(11, 12);
    Files.copy(increments.get(2L), increments.get(3L), StandardCopyOption.REPLACE_EXISTING);

    assertThatThrownBy(this::newest).hasMessageContaining("the content of another file");
  }

  @Tag("slow")
  @ParameterizedTest
  @ValueSource(ints = {5, 6})
  void flippedBitIsHarmlessOrItsFileIsNamed(int format) throws IOException {
    this.format = format;
    Path base = firstBase(10);
    increments(11, 12);
    var random = new Random(1);

    for (Path file : List.of(base, increments.get(2L), increments.get(3L))) {
      byte[] intact = Files.readAllBytes(file);
      for (int at = 0; at < intact.length; at++) {
        byte[] flipped = intact.clone();
        flipped[at] ^= (byte) (1 << random.nextInt(8));
        Files.write(file, flipped);
        try {
          assertThat(newest()).as("%s at %d", file, at).isEqualTo(3);
        } catch (IllegalArgumentException e) {
          assertThat(e).hasMessageContaining(file + " is not a complete backup");
        }
      }
      Files.write(file, intact);
    }
  }
}
