package dev.troupe.clusterjournal;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.clusterjournal.protocol.Admin;
import dev.troupe.clusterjournal.protocol.Admin.Gap;
import dev.troupe.clusterjournal.protocol.Admin.Layout;
import dev.troupe.clusterjournal.protocol.Admin.Membership;
import dev.troupe.clusterjournal.protocol.ChunkedValue;
import dev.troupe.clusterjournal.protocol.Journal;
import dev.troupe.clusterjournal.protocol.Journal.AdvancePosition;
import dev.troupe.clusterjournal.protocol.Journal.Append;
import dev.troupe.clusterjournal.protocol.Journal.Changes;
import dev.troupe.clusterjournal.protocol.Journal.ChunkId;
import dev.troupe.clusterjournal.protocol.Journal.Claim;
import dev.troupe.clusterjournal.protocol.Journal.ConsumerOffset;
import dev.troupe.clusterjournal.protocol.Journal.DeleteEvents;
import dev.troupe.clusterjournal.protocol.Journal.DeleteSnapshots;
import dev.troupe.clusterjournal.protocol.Journal.Event;
import dev.troupe.clusterjournal.protocol.Journal.Range;
import dev.troupe.clusterjournal.protocol.Journal.ReadHighest;
import dev.troupe.clusterjournal.protocol.Journal.SaveChunk;
import dev.troupe.clusterjournal.protocol.Journal.SavePart;
import dev.troupe.clusterjournal.protocol.Journal.SaveState;
import dev.troupe.clusterjournal.protocol.Journal.SetConsumer;
import dev.troupe.clusterjournal.protocol.Journal.Snapshot;
import dev.troupe.clusterjournal.protocol.Slices;
import dev.troupe.clusterjournal.protocol.Split.Begin;
import dev.troupe.clusterjournal.protocol.Split.Cursor;
import dev.troupe.clusterjournal.protocol.Split.End;
import dev.troupe.clusterjournal.protocol.Split.Expect;
import dev.troupe.clusterjournal.protocol.Split.Moved;
import dev.troupe.clusterjournal.protocol.Split.Parcel;
import dev.troupe.clusterjournal.protocol.Split.Piece;
import dev.troupe.clusterjournal.protocol.Split.Seal;
import dev.troupe.clusterjournal.protocol.Split.Share;
import dev.troupe.clusterjournal.protocol.Split.Take;
import dev.troupe.clusterjournal.replica.LayoutFile;
import dev.troupe.clusterjournal.state.EntityKeys;
import dev.troupe.clusterjournal.state.EntityKeys.Head;
import dev.troupe.clusterjournal.state.GroupFiles;
import dev.troupe.clusterjournal.state.JournalMachine;
import dev.troupe.consensus.replicatedlog.FeatureLevel;
import dev.troupe.log.lsm.LsmTree;
import dev.troupe.log.storage.FileStorage;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The logs and files of version 1 keep their bytes and their meaning. */
class StoredFormTest {

  private static final byte[] BYTES = {1, 2, 3};

  private static final List<Object> CHANGES =
      List.of(
          new Claim("Cart|a", 7, 4),
          new Append(
              "Cart|a",
              7,
              List.of(new Event(1, List.of("fruit"), BYTES), new Event(2, List.of(), BYTES))),
          new DeleteEvents("Cart|a", 7, 1),
          new SavePart("Cart|a", 7, new Snapshot(2, 99), 0, 1, BYTES),
          new DeleteSnapshots("Cart|b", 0, new Range(1, 2, 3, 4)),
          new AdvancePosition(1000),
          new SaveState("Cart|c", 1, 5, List.of("new"), BYTES, 4));

  private static final Layout LAYOUT =
      new Layout(42, List.of(new Membership(1, 9, List.of("a", "b"))));
  private static final ChunkId CHUNK = new ChunkId(false, 1, 8, 0);
  private static final Admin.Catalog CATALOG =
      new Admin.Catalog(
          LAYOUT, List.of(new Gap(0, 4096)), List.of(new ConsumerOffset("view", 5)), 0);

  private static final List<Object> CHANGES_OF_LEVEL_2 =
      List.of(
          new Admin.Register(LAYOUT.journal(), LAYOUT.groups()),
          new Admin.StartAfter(new Gap(0, 4096)),
          new Admin.RestoreGaps(9, List.of(new Gap(1, 2)), 0),
          new SetConsumer("view", Optional.of(5L), Slices.ALL),
          new SaveChunk("Cart|a", 0, CHUNK, BYTES),
          new Append(
              "Cart|a", 0, List.of(new Event(1, List.of(), new ChunkedValue(8, 3, 1).bytes()))),
          new SaveState("Cart|b", 1, 5, List.of(), BYTES, 1),
          new Admin.Erase(
              "Cart|c", 0, 1, Long.MAX_VALUE, List.of(new Admin.OrderEntry(Journal.Kind.IDS, 7))));

  static String golden(String file) {
    try (var in = StoredFormTest.class.getResourceAsStream(file)) {
      return new String(in.readAllBytes(), StandardCharsets.UTF_8).strip();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** With {@code -Dtroupe.golden=FOLDER} the golden files are written there. */
  static void write(String file, String content) throws IOException {
    String folder = System.getProperty("troupe.golden");
    if (folder != null) {
      Files.writeString(Path.of(folder, file), content + "\n");
    }
  }

  @Test
  void changesKeepTheirStoredForm() throws IOException {
    var entry = new Changes(CHANGES.stream().map(Journal.CODEC::bytes).toList());
    assertForms(
        Stream.concat(CHANGES.stream(), Stream.of(entry, new Journal.Files(List.of("a", "b")))),
        "changes-1.txt");
  }

  private static void assertForms(Stream<Object> records, String file) throws IOException {
    var lines =
        records
            .map(it -> HexFormat.of().formatHex(Journal.CODEC.bytes(it)))
            .collect(Collectors.joining("\n"));
    write(file, lines);
    assertThat(lines).isEqualTo(golden(file));
    for (String line : lines.split("\n")) {
      byte[] stored = HexFormat.of().parseHex(line);
      assertThat(Journal.CODEC.bytes(Journal.CODEC.message(stored))).isEqualTo(stored);
    }
  }

  /** Version 1 had no Bloom filter, and version 2 had every entry of the order in it. */
  @ParameterizedTest
  @ValueSource(strings = {"table-1.txt", "table-2.txt", "table-3.txt"})
  void tableFilesOfEveryVersionAreRead(String golden, @TempDir Path folder) throws IOException {
    var read = written(CHANGES, "table-3.txt", golden, folder);
    var page =
        (Journal.Page)
            Journal.CODEC.message(
                read.query(Journal.CODEC.bytes(new Journal.ReadEvents("Cart|a", 1, 9))));
    assertThat(page.events()).extracting(Event::number).containsExactly(2L);
    assertThat(page.events().getFirst().bytes()).isEqualTo(BYTES);
  }

  /** Older builds stored the parts of a snapshot under its sequence number alone. */
  @Test
  void snapshotPartsKeepTheirStoredForm(@TempDir Path folder) throws IOException {
    var snapshot = new Snapshot(2, 99);
    List<Object> changes =
        List.of(
            new Claim("Cart|a", 7, 4),
            new SavePart("Cart|a", 7, snapshot, 0, 2, BYTES),
            new SavePart("Cart|a", 7, snapshot, 1, 2, BYTES));
    for (String golden : List.of("parts-1.txt", "parts-2.txt")) {
      var read = written(changes, "parts-2.txt", golden, folder.resolve(golden));
      for (int part = 0; part < 2; part++) {
        var question = new Journal.ReadPart("Cart|a", snapshot, part);
        var answer =
            (Journal.Part) Journal.CODEC.message(read.query(Journal.CODEC.bytes(question)));
        assertThat(answer.bytes()).isEqualTo(BYTES);
      }
    }
  }

  /**
   * Applies these changes, and checks that their table file equals the newest golden file.
   *
   * @return a state machine that was restored from the given golden file
   */
  private static JournalMachine written(
      List<Object> changes, String newest, String golden, Path folder) throws IOException {
    return written(FeatureLevel.INITIAL, changes, newest, golden, folder);
  }

  private static JournalMachine written(
      int level, List<Object> changes, String newest, String golden, Path folder)
      throws IOException {
    var written = FileStorage.open(folder.resolve("written"));
    var machine = new JournalMachine(written, new NoHelper(), Duration.ZERO);
    machine.featureLevelIs(level);
    var entry = new Changes(changes.stream().map(Journal.CODEC::bytes).toList());
    machine.apply(5, Journal.CODEC.bytes(entry));
    var image = new ByteArrayOutputStream();
    machine.beginSnapshot().writeTo(image);
    String name = written.list().getFirst();
    byte[] content = Files.readAllBytes(folder.resolve("written").resolve(name));
    write(newest, HexFormat.of().formatHex(content));
    assertThat(content).isEqualTo(HexFormat.of().parseHex(golden(newest)));
    Files.createDirectory(folder.resolve("read"));
    Files.write(folder.resolve("read").resolve(name), HexFormat.of().parseHex(golden(golden)));
    var read =
        new JournalMachine(FileStorage.open(folder.resolve("read")), new NoHelper(), Duration.ZERO);
    read.restore(image.toByteArray());
    return read;
  }

  /** The second group is half way through a split of its own. */
  @Test
  void splitKeepsItsStoredForm(@TempDir Path folder) throws IOException {
    var second = new Share(1, new Slices(512, 1023));
    var fourth = new Share(3, new Slices(768, 1023));
    var sixth = new Share(5, new Slices(640, 767));
    String id = Character.toString(700);
    var keys = new EntityKeys(id);
    var pieces =
        List.of(
            new Piece(keys.head(), 0, Optional.of(new Head(0, 0, 7, 0).bytes())),
            new Piece(keys.state(), 0, Optional.empty()));
    List<Object> changes =
        List.of(
            new Expect(second, 1),
            new Take(0, new Parcel(pieces, new Cursor(BYTES, 1), true, true, 2047)),
            new Begin(fourth),
            new Seal(fourth),
            new End(fourth),
            new Begin(sixth),
            new Append(id, 7, List.of(new Event(1, List.of(), BYTES))),
            new Seal(sixth));
    assertForms(changes.stream(), "split-1.txt");
    var read = written(changes, "split-table-1.txt", "split-table-1.txt", folder);
    assertThat(Journal.CODEC.message(read.query(Journal.CODEC.bytes(new ReadHighest(id)))))
        .isEqualTo(new Moved(sixth));
  }

  @Test
  void changesOfLevelTwoAndTheCatalogOfABackupKeepTheirStoredForm() throws IOException {
    assertForms(Stream.concat(CHANGES_OF_LEVEL_2.stream(), Stream.of(CATALOG)), "changes-2.txt");
  }

  @Test
  void keysOfLevelTwoKeepTheirStoredForm(@TempDir Path folder) throws IOException {
    var read =
        written(
            FeatureLevel.LEVEL_2,
            CHANGES_OF_LEVEL_2,
            "level-2-table-1.txt",
            "level-2-table-1.txt",
            folder);

    var catalog = (Admin.Catalog) ask(read, new Admin.ReadCatalog());
    assertThat(catalog.layout().groups()).containsAll(LAYOUT.groups());
    assertThat(catalog.gaps()).isEqualTo(CATALOG.gaps());
    assertThat(catalog.consumers()).isEqualTo(CATALOG.consumers());
    assertThat(((Journal.Part) ask(read, new Journal.ReadChunk("Cart|a", CHUNK))).bytes())
        .isEqualTo(BYTES);
    for (String id : List.of("Cart|a", "Cart|b")) {
      assertThat(((Admin.ErasureStep) ask(read, new Admin.PlanErasure(id, 0))).unindexed())
          .isEmpty();
    }
  }

  @Test
  void liftOfTokensKeepsItsStoredForm() throws IOException {
    assertForms(Stream.of(new Admin.LiftTokens(Journal.FIRST_TOKEN + 9)), "lift-1.txt");
  }

  @Test
  void fencingTokensKeepTheirStoredForm(@TempDir Path folder) throws IOException {
    long token = Journal.FIRST_TOKEN + 9;
    List<Object> changes =
        List.of(
            new Journal.BeginRestore(9),
            new Admin.RestoreGaps(9, List.of(new Gap(1, 2)), token),
            new Journal.EndRestore(9, 5000),
            new Claim("Cart|voided", 7, 1, true),
            new Admin.Forced(List.of(new Admin.LostDisk(0, "b", 3)), 0),
            new Claim("Cart|older-client", 7, 1),
            new Claim("Cart|new", 7, 1, true));
    var catalog = new Admin.Catalog(LAYOUT, List.of(), List.of(), token);
    assertForms(Stream.concat(changes.stream(), Stream.of(catalog)), "tokens-1.txt");
    var read =
        written(FeatureLevel.LEVEL_2, changes, "tokens-table-1.txt", "tokens-table-1.txt", folder);

    long last = ((Admin.Catalog) ask(read, new Admin.ReadCatalog())).lastToken();
    assertThat(last).isEqualTo(token + 2 + (1L << 32));
    var writes =
        Stream.of(
            new DeleteEvents("Cart|voided", 7 ^ (token + 1), 0),
            new DeleteEvents("Cart|older-client", 7, 0),
            new DeleteEvents("Cart|new", 7 ^ last, 0),
            new DeleteEvents("Cart|unclaimed", Journal.NO_WRITER, 0));
    var entry = new Changes(writes.map(Journal.CODEC::bytes).toList());
    var replies =
        (Journal.Answers) Journal.CODEC.message(read.apply(6, Journal.CODEC.bytes(entry)));
    var done = new Journal.Done();
    assertThat(replies.all().stream().map(Journal.CODEC::message))
        .containsExactly(new Journal.Fenced(), done, done, done);
  }

  private static Object ask(JournalMachine machine, Journal.Query query) {
    return Journal.CODEC.message(machine.query(Journal.CODEC.bytes(query)));
  }

  @Test
  void memberFileKeepsItsStoredForm(@TempDir Path folder) throws IOException {
    var storage = FileStorage.open(folder);
    LayoutFile.write(storage, LAYOUT);
    String content = HexFormat.of().formatHex(Files.readAllBytes(folder.resolve("member")));
    write("member-1.txt", content);

    assertThat(content).isEqualTo(golden("member-1.txt"));
    assertThat(LayoutFile.read(storage, 1)).isEqualTo(LAYOUT);
  }

  /** Runs no merges, so the files stay as they were written. */
  private static final class NoHelper implements GroupFiles.Helper {
    @Override
    public void fetch(List<String> files) {
      throw new AssertionError("it lacks " + files);
    }

    @Override
    public void merge(LsmTree.Writing writing) {}

    @Override
    public void damaged(GroupFiles files, IOException cause) {
      throw new AssertionError(cause);
    }
  }
}
