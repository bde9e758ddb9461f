package dev.troupe.journal.store;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.log.segment.LogSettings;
import dev.troupe.log.storage.FaultyStorage;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;

class ErasureTest {

  private static final StoreSettings SETTINGS =
      new StoreSettings(LogSettings.defaults().withSegmentBytes(4096), 3000, 0.5);

  private static JournalStore open(FaultyStorage storage) throws IOException {
    return JournalStore.open(storage, SETTINGS, () -> 0, poisoned -> {}, warning -> {});
  }

  private static void write(JournalStore store, String id, String text) throws IOException {
    store.write(
        new JournalRecord.Write(
            id, store.highestSequenceNr(id) + 1, StoreModel.bytes(List.of(text))));
    commit(store);
  }

  private static void commit(JournalStore store) throws IOException {
    do {
      store.commit();
    } while (store.maintain());
  }

  /** Writes events of "a" and "b" into mostly live segments, with a few of "private" among them. */
  private static JournalStore withPrivateEvents(FaultyStorage storage) throws IOException {
    JournalStore store = open(storage);
    store.startEpoch(1);
    store.seen("view", 0);
    for (int i = 0; i < 12; i++) {
      write(store, "private", "secret");
      write(store, i % 2 == 0 ? "a" : "b", "x".repeat(1000));
    }
    store.deleteTo("private", 3);
    commit(store);
    return store;
  }

  private static void compact(JournalStore store) throws IOException {
    store.startCompaction();
    commit(store);
  }

  private static String allBytes(FaultyStorage storage) throws IOException {
    var all = new StringBuilder();
    for (String file : storage.list()) {
      all.append(new String(storage.content(file), StandardCharsets.ISO_8859_1));
    }
    return all.toString();
  }

  private static FaultyStorage withoutCheckpoints(FaultyStorage storage) throws IOException {
    FaultyStorage copy = storage.copy();
    for (String file : copy.list()) {
      if (file.endsWith(".checkpoint")) {
        copy.delete(file);
      }
    }
    return copy;
  }

  @Test
  void afterCompactionNoFileHoldsTheErasedId() throws IOException {
    var storage = new FaultyStorage();
    JournalStore store = withPrivateEvents(storage);
    store.erase("private");
    commit(store);
    StoreModel others = StoreModel.of(store);
    assertThat(allBytes(storage)).contains("secret");
    compact(store);
    assertThat(store.compactionFailure()).isEmpty();
    assertThat(allBytes(storage)).doesNotContain("secret", "private");
    for (JournalStore it :
        List.of(store, open(storage.copy()), open(withoutCheckpoints(storage)))) {
      assertThat(it.ids(0, 9)).containsExactlyInAnyOrder("a", "b");
      assertThat(StoreModel.of(it)).isEqualTo(others);
      assertThat(it.offsets().epochs()).isEqualTo(store.offsets().epochs()).hasSize(1);
    }
  }

  @Test
  void compactionDeletesEarlierCheckpoints() throws IOException {
    var storage = new FaultyStorage();
    try (JournalStore store = open(storage)) {
      write(store, "private", "secret");
    }
    JournalStore store = open(storage);
    store.erase("private");
    commit(store);
    compact(store);
    assertThat(allBytes(storage)).doesNotContain("private");
  }

  @Test
  void crashDuringCompactionDoesNotBringErasedEventsBack() throws IOException {
    var before = new FaultyStorage();
    JournalStore erasing = withPrivateEvents(before);
    erasing.erase("private");
    write(erasing, "private", "new owner");
    StoreModel expected = StoreModel.of(erasing);
    boolean hasCrashed = true;
    int operation = 0;
    while (hasCrashed) {
      FaultyStorage storage = before.copy();
      JournalStore store = open(storage);
      storage.crashAtOperation(storage.operations() + ++operation);
      try {
        compact(store);
      } catch (IOException crash) {
        assertThat(storage.hasCrashed()).as("%s", crash).isTrue();
      }
      hasCrashed = storage.hasCrashed();
      FaultyStorage left = storage.crash(FaultyStorage.random(operation));
      for (FaultyStorage files : List.of(withoutCheckpoints(left), left)) {
        JournalStore next = open(files);
        assertThat(next.highestSequenceNr("private")).as("operation %d", operation).isEqualTo(1);
        assertThat(StoreModel.of(next)).as("operation %d", operation).isEqualTo(expected);
      }
    }
    assertThat(operation).isGreaterThan(20);
  }

  @Test
  void cleanerKeepsAnErasureWhileOlderSegmentsHoldItsEvents() throws IOException {
    var storage = new FaultyStorage();
    JournalStore store = withPrivateEvents(storage);
    store.forget("view");
    write(store, "c", "x".repeat(4096));
    store.erase("private");
    for (int i = 0; i < 30; i++) {
      write(store, "c", "x".repeat(1000));
      store.deleteTo("c", Long.MAX_VALUE);
    }
    commit(store);
    assertThat(allBytes(storage)).contains("secret");
    assertThat(open(withoutCheckpoints(storage)).highestSequenceNr("private")).isZero();
  }

  @Test
  void erasedIdsAreReclaimedWithoutARequest() throws IOException {
    var storage = new FaultyStorage();
    JournalStore store = open(storage);
    write(store, "a", "kept");
    for (int i = 0; i < 500; i++) {
      write(store, "session-" + i, "x".repeat(500));
      store.erase("session-" + i);
    }
    commit(store);
    assertThat(allBytes(storage).length()).isLessThan(4 * 4096);
    assertThat(open(storage.copy()).ids(0, 999)).containsExactly("a");
  }

  @Test
  void compactionFailsAtADamagedLiveRecord() throws IOException {
    var storage = new FaultyStorage();
    withPrivateEvents(storage).close();
    byte[] first = storage.content("00000000000000000000.log");
    first[first.length / 2] ^= 1;
    storage.put("00000000000000000000.log", first);
    JournalStore store = open(storage);
    compact(store);
    assertThat(store.isCompacting()).isFalse();
    assertThat(store.compactionFailure().orElseThrow())
        .hasMessageContaining("00000000000000000000.log");
  }
}
