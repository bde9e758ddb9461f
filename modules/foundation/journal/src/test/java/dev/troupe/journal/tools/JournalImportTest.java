package dev.troupe.journal.tools;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.troupe.journal.store.JournalRecord;
import dev.troupe.journal.store.JournalStore;
import dev.troupe.journal.store.Selection;
import dev.troupe.journal.store.StoreSettings;
import dev.troupe.log.segment.LogSettings;
import dev.troupe.log.storage.FaultyStorage;
import dev.troupe.log.storage.FileStorage;
import dev.troupe.log.storage.Storage;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class JournalImportTest {

  /** Small enough that the cleaner moves events and deletes segments. */
  private static final StoreSettings SMALL =
      new StoreSettings(LogSettings.defaults().withSegmentBytes(4096), 1024, 0.7);

  private static final String ONE = line("a", 1, "");

  @TempDir Path folder;

  private static String line(String id, long number, String more) {
    return "{\"persistenceId\":\"%s\",\"sequenceNr\":%d,\"serializerId\":1,\"payload\":\"x\"%s}%n"
        .formatted(id, number, more);
  }

  private static List<String> exported(Storage storage) throws IOException {
    List<String> lines = new ArrayList<>();
    try (var journal = JournalView.open(storage)) {
      journal.deleted().forEach(deleted -> lines.add(deleted.toJson()));
      journal.events(id -> true, (position, event) -> lines.add(event.toJson()));
    }
    return lines;
  }

  private long create(Path target, String lines) throws IOException {
    return JournalImport.create(target, new StringReader(lines), count -> {});
  }

  private List<String> exported(Path target) throws IOException {
    return exported(FileStorage.open(target));
  }

  /** Writes and deletions of a few ids, as actors do them. */
  private static void write(JournalStore store, Random random) throws IOException {
    for (int i = 0; i < 150; i++) {
      String id = "id-" + random.nextInt(5);
      long highest = store.highestSequenceNr(id);
      if (random.nextInt(8) == 0) {
        store.deleteTo(id, highest - random.nextInt(9));
      } else {
        List<byte[]> events =
            IntStream.range(0, 1 + random.nextInt(3))
                .mapToObj(n -> EventLineTest.event(random).encode())
                .toList();
        store.write(new JournalRecord.Write(id, highest + 1, events));
      }
      store.commit();
      store.maintain();
    }
  }

  @Test
  void anExportMakesTheSameJournal() throws IOException {
    for (int seed = 1; seed <= 15; seed++) {
      FaultyStorage journal = new FaultyStorage();
      try (JournalStore store = JournalView.open(journal, SMALL, warning -> {})) {
        write(store, FaultyStorage.random(seed));
      }
      List<String> lines = exported(journal);
      assertThat(lines).hasSizeGreaterThan(10);
      Path copy = folder.resolve("copy-" + seed);
      create(copy, String.join("\n", lines));
      assertThat(exported(copy)).as("seed %d", seed).isEqualTo(lines);
      try (JournalStore before = JournalView.open(journal, SMALL, warning -> {});
          JournalStore after = JournalView.open(FileStorage.open(copy), SMALL, warning -> {})) {
        assertThat(after.ids(0, 10)).containsExactlyInAnyOrderElementsOf(before.ids(0, 10));
        for (String id : before.ids(0, 10)) {
          assertThat(after.highestSequenceNr(id)).isEqualTo(before.highestSequenceNr(id));
          assertThat(after.deletedTo(id)).isEqualTo(before.deletedTo(id));
        }
      }
    }
  }

  /** Returns the offset of every event that a query by tag or slice could return. */
  private static List<Long> offsets(JournalStore store) {
    var page = store.page(0, new Selection(id -> true, Optional.empty()), 9999);
    return page.places().stream().map(place -> store.offsets().offsetOf(place.position())).toList();
  }

  private static String export(Storage storage) throws IOException {
    var lines = new StringBuilder();
    try (var journal = JournalView.open(storage)) {
      journal.export(line -> lines.append(line.toJson()).append('\n') != null);
    }
    return lines.toString();
  }

  @Test
  void importKeepsOffsetsConsumersAndTheEventsKeptForThem() throws IOException {
    FaultyStorage journal = new FaultyStorage();
    List<Long> offsets = List.of();
    for (int process = 1; process <= 2; process++) {
      try (JournalStore store = JournalView.open(journal, SMALL, warning -> {})) {
        store.startEpoch(process);
        store.seen("outbox", 0);
        write(store, FaultyStorage.random(process));
        offsets = offsets(store);
      }
    }
    Path copy = folder.resolve("copy");
    create(copy, export(journal));
    assertThat(exported(copy)).isEqualTo(exported(journal));
    try (JournalStore store = JournalView.open(FileStorage.open(copy), SMALL, warning -> {})) {
      assertThat(offsets(store)).isEqualTo(offsets);
      store.startEpoch(3);
      write(store, FaultyStorage.random(3));
      assertThat(offsets(store)).isSorted().startsWith(offsets.toArray(Long[]::new));
      assertThat(store.positionOf(offsets.getLast())).isPositive();
    }
  }

  @Test
  void importWithoutAHeaderRejectsOldOffsets() throws IOException {
    Path copy = folder.resolve("copy");
    create(copy, ONE + line("a", 2, "") + line("a", 3, ""));
    try (JournalStore store = JournalView.open(FileStorage.open(copy), SMALL, warning -> {})) {
      assertThatThrownBy(() -> store.positionOf(68)).hasMessageContaining("offset 68 is unknown");
    }
  }

  @Test
  void eventsCoveredByADeletionLineAreImportedAsDeleted() throws IOException {
    Path copy = folder.resolve("copy");
    String deletion = "{\"persistenceId\":\"a\",\"deletedTo\":2}\n";
    create(copy, deletion + ONE + line("a", 2, "") + line("a", 3, ""));
    assertThat(exported(copy)).hasSize(2).last().asString().contains("\"sequenceNr\":3");
    assertRefused(deletion + ONE + ONE, "line 3: event 1 of a already exists");
  }

  @Test
  void viewChangesNothingNotEvenATornTail() throws IOException {
    FaultyStorage journal = new FaultyStorage();
    JournalStore store = JournalView.open(journal, StoreSettings.defaults(), warning -> {});
    write(store, FaultyStorage.random(1));
    String segment = "00000000000000000000.log";
    byte[] whole = journal.content(segment);
    for (int lost : new int[] {0, 1, 40, whole.length - 10, whole.length - 32}) {
      FaultyStorage torn = new FaultyStorage();
      torn.put(segment, Arrays.copyOf(whole, whole.length - lost));
      long operations = torn.operations();
      List<String> lines = exported(torn);
      assertThat(torn.operations()).isEqualTo(operations);
      JournalView.open(torn, StoreSettings.defaults(), warning -> {}).close();
      assertThat(exported(torn)).as("%d bytes lost", lost).isEqualTo(lines);
    }
  }

  private void assertRefused(String lines, String message) {
    Path target = folder.resolve("new");
    assertThatThrownBy(() -> create(target, lines))
        .isInstanceOf(IOException.class)
        .hasMessageContaining(message);
    assertThat(target).isEmptyDirectory();
  }

  @Test
  void invalidLineIsReportedAndNothingIsImported() {
    assertRefused("", "no line");
    assertRefused(
        ONE + "\r\n\n" + line("a", 3, ""), "line 4: event 2 of a is missing before event 3");
    assertRefused(line("a", 3, ""), "{\"persistenceId\":\"a\",\"deletedTo\":2}");
    assertRefused(ONE + ONE, "line 2: event 1 of a already exists");
    assertRefused(
        ONE + "{\"persistenceId\":\"a\",\"deletedTo\":1}", "line 2: a has events up to 1");
    assertRefused(ONE + "{\"persis", "line 2: it is not JSON");
    String begun = line("a", 1, ",\"atomicWithNext\":true");
    assertRefused(begun, "the input ends inside an atomic write, after event 1 of a");
    assertRefused(begun + line("b", 1, ""), "line 2: event 1 of a is atomic with the next one");
  }

  @Tag("slow")
  @Test
  void importIntoAnExistingJournalIsAtomic() throws IOException {
    Path target = folder.resolve("new");
    create(target, ONE);
    List<String> before = exported(target);
    assertThatThrownBy(() -> add(target, line("b", 1, "") + line("a", 1, "")))
        .hasMessageContaining("line 2: event 1 of a already exists");
    assertThat(exported(target)).isEqualTo(before);
    assertThat(add(target, line("b", 1, "") + line("a", 2, ""))).isEqualTo(2);
    assertThat(exported(target)).hasSize(3).containsAll(before);
    String large = "x".repeat(1 << 20);
    String tooMuch =
        IntStream.rangeClosed(1, 66)
            .mapToObj(n -> line("c", n, "").replace("\"x\"", "\"" + large + "\""))
            .reduce("", String::concat);
    assertThatThrownBy(() -> add(target, tooMuch)).hasMessageContaining("more than the 64 MB");
    assertThat(exported(target)).hasSize(3);
  }

  @Test
  void importKeepsTagsAndAtomicWrites() throws IOException {
    Path target = folder.resolve("new");
    create(target, ONE);
    String together = ",\"tags\":[\"paid\",\"vip\"],\"atomicWithNext\":true";
    add(target, line("b", 1, together) + line("b", 2, "") + line("b", 3, ""));
    List<String> added = exported(target).subList(1, 4);
    assertThat(added.get(0)).endsWith(together + "}");
    assertThat(added.subList(1, 3)).noneMatch(line -> line.contains("atomicWithNext"));
  }

  private static long add(Path target, String lines) throws IOException {
    return JournalImport.add(target, new StringReader(lines), count -> {});
  }

  @Test
  void remainsOfAnInterruptedImportAreRemoved() throws IOException {
    Path target = folder.resolve("new");
    Path left = Files.createDirectories(target.resolve(JournalImport.UNFINISHED));
    create(folder.resolve("other"), line("old", 1, ""));
    Files.copy(
        folder.resolve("other/00000000000000000000.log"), left.resolve("00000000000000000000.log"));
    create(target, ONE);
    assertThat(exported(target)).hasSize(1).first().asString().contains("\"a\"");
    assertThat(left).doesNotExist();
  }

  /** As a crash could leave it while the files of a new journal are moved up. */
  @Tag("slow")
  @Test
  void partlyImportedJournalDoesNotOpen() throws IOException {
    Path target = folder.resolve("new");
    String large = "x".repeat(1 << 20);
    create(
        target,
        IntStream.rangeClosed(1, 70)
            .mapToObj(n -> line("c", n, "").replace("\"x\"", "\"" + large + "\""))
            .reduce("", String::concat));
    List<String> files = FileStorage.open(target).list();
    assertThat(files).hasSize(3).last().asString().startsWith("index-");
    for (int moved = 1; moved < files.size(); moved++) {
      Path partly = Files.createDirectory(folder.resolve("partly-" + moved));
      for (String file : files.reversed().subList(0, moved)) {
        Files.copy(target.resolve(file), partly.resolve(file));
      }
      assertThatThrownBy(() -> exported(partly)).isInstanceOf(IOException.class);
    }
  }
}
