package dev.troupe.benchmarks.peers.journal;

import dev.troupe.benchmarks.load.Forks;
import dev.troupe.benchmarks.results.Usage;
import dev.troupe.journal.store.JournalRecord;
import dev.troupe.journal.store.JournalStore;
import dev.troupe.journal.store.StoreSettings;
import dev.troupe.journal.store.StoredEvent;
import dev.troupe.journal.store.StoredEvent.Content;
import dev.troupe.log.segment.LogSettings;
import dev.troupe.log.storage.FileStorage;
import dev.troupe.log.wal.FsyncPolicy;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * Measures the journal's memory use while many ids write events in turn. Reports the megabytes per
 * event count.
 */
public final class Memory {

  static final List<Integer> MILLIONS = List.of(1, 2, 5, 10);
  static final int IDS = 100_000;

  /**
   * With deletion, each id keeps between this many events and twice as many, as for two snapshots.
   */
  static final int KEPT = 5;

  private static final int BATCH = 64;

  private Memory() {}

  /** Arguments: a folder, and whether events are deleted. */
  public static void main(String[] arguments) throws Exception {
    boolean deletes = Boolean.parseBoolean(arguments[1]);
    var defaults = StoreSettings.defaults();
    var settings =
        new StoreSettings(
            LogSettings.defaults().withFsync(new FsyncPolicy.Never()),
            defaults.checkpointBytes(),
            defaults.liveShare());
    var storage = FileStorage.open(Path.of(arguments[0]));
    try (var store =
        JournalStore.open(
            storage, settings, event -> List.of("tag"), System::nanoTime, poison -> {}, w -> {})) {
      long written = 0;
      for (int millions : MILLIONS) {
        for (; written < millions * 1_000_000L; written++) {
          write(store, written, deletes);
        }
        store.commit();
        Forks.report(Usage.heapBytes() >> 20);
      }
    }
  }

  private static void write(JournalStore store, long place, boolean deletes) throws Exception {
    String id = "order-" + place % IDS;
    long number = place / IDS + 1;
    store.write(new JournalRecord.Write(id, number, List.of(EVENT)));
    if (deletes && number % KEPT == 0) {
      store.deleteTo(id, number - KEPT);
    }
    if (place % BATCH == 0) {
      store.commit();
      store.maintain();
    }
  }

  private static final byte[] EVENT =
      new StoredEvent(
              "",
              "62af8dd6-0f5b-4c8e-9d1a-1f5d5e0c2b3a",
              1_767_225_600_000L,
              new Content(33, "com.example.Paid", new byte[256]),
              Optional.empty(),
              List.of("tag"))
          .encode();
}
