package dev.troupe.journal.tools;

import dev.troupe.journal.store.JournalRecord;
import dev.troupe.journal.store.JournalStore;
import dev.troupe.journal.store.StoreSettings;
import dev.troupe.log.segment.LogSettings;
import dev.troupe.log.storage.FileStorage;
import dev.troupe.log.storage.StorageFiles;
import dev.troupe.log.storage.StorageLock;
import dev.troupe.log.wal.FsyncPolicy;
import java.io.IOException;
import java.io.Reader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.LongConsumer;
import org.apiguardian.api.API;

/**
 * Imports lines into a journal atomically.
 *
 * <p>A new journal is built in a subfolder and moved up when it is complete. An import into an
 * existing journal is a single commit.
 */
@API(status = API.Status.INTERNAL)
public final class JournalImport {

  /** The maximum size of an import into an existing journal, which is buffered in memory. */
  public static final int MAX_ADDED_BYTES = 64 << 20;

  /** The subfolder in which a new journal is built. */
  public static final String UNFINISHED = "unfinished-import";

  /** Batches stay small, like a node's, because corruption affects a whole batch. */
  private static final int COMMIT_BYTES = 64 << 10;

  /** A new journal needs no fsync until it is closed. */
  private static final StoreSettings NEW =
      new StoreSettings(
          LogSettings.defaults().withFsync(new FsyncPolicy.Never()),
          StoreSettings.defaults().checkpointBytes(),
          StoreSettings.defaults().liveShare());

  private final JournalStore store;
  private final boolean isNew;
  private final Lines lines;
  private final LongConsumer progress;

  /** For each id, the end of a gap that rejected events left in its sequence numbers. */
  private final Map<String, Long> missing = new TreeMap<>();

  /** For ids that this import began with a deletion: the last event that was read, or 0. */
  private final Map<String, Long> lastRead = new TreeMap<>();

  /** Events keep their positions as long as these ascend and are below this end. */
  private long positionsEnd;

  private long nextPosition;
  private boolean isFirstLine = true;
  private long events;

  private JournalImport(JournalStore store, boolean isNew, Reader lines, LongConsumer progress) {
    this.store = store;
    this.isNew = isNew;
    this.lines = new Lines(lines);
    this.progress = progress;
  }

  /**
   * Imports into a folder that does not exist, is empty, or holds only an interrupted import.
   *
   * @param progress receives the number of events read so far, after each
   * @return the number of events
   * @throws IOException naming the invalid line and the remedy
   */
  public static long create(Path folder, Reader lines, LongConsumer progress) throws IOException {
    Path unfinished = folder.resolve(UNFINISHED);
    FileStorage storage = FileStorage.open(unfinished);
    try {
      clear(storage); // of an import that was interrupted
      long events;
      try (JournalStore store = JournalView.open(storage, NEW, warning -> {})) {
        events = new JournalImport(store, true, lines, progress).run();
        store.commit();
      }
      // The checkpoint moves first: the journal then refuses to open until all segments have
      // followed.
      for (String file : storage.list().reversed()) {
        Files.move(unfinished.resolve(file), folder.resolve(file), StandardCopyOption.ATOMIC_MOVE);
        FileStorage.open(folder).forceFolder();
      }
      return events;
    } finally {
      clear(storage);
      Files.deleteIfExists(unfinished.resolve(".lock"));
      Files.delete(unfinished);
    }
  }

  private static void clear(FileStorage folder) throws IOException {
    try (StorageLock lock = folder.lock()) {
      StorageFiles.delete(folder, any -> true);
    }
  }

  /**
   * Adds to the journal in this folder; otherwise as {@link #create}.
   *
   * @throws IOException also when there is more than {@link #MAX_ADDED_BYTES}
   */
  public static long add(Path folder, Reader lines, LongConsumer progress) throws IOException {
    try (JournalStore store =
        JournalView.open(FileStorage.open(folder), StoreSettings.defaults(), warning -> {})) {
      long events = new JournalImport(store, false, lines, progress).run();
      store.commit();
      return events;
    }
  }

  private long run() throws IOException {
    store.startEpoch(System.nanoTime() ^ System.currentTimeMillis());
    List<EventLine.Event> together = new ArrayList<>();
    long chars = 0;
    for (String text = lines.next(); !text.isEmpty(); text = lines.next()) {
      try {
        chars += text.length();
        take(EventLine.parse(text), together);
        isFirstLine = false;
        if (together.isEmpty()) {
          chars = 0;
        } else if (chars > EventLine.MAX_CHARS) {
          throw new IOException(
              "the events of this atomic write exceed the limit of %d characters"
                  .formatted(EventLine.MAX_CHARS));
        }
        gathered();
      } catch (IOException bad) {
        throw new IOException("line %d: %s".formatted(lines.number(), bad.getMessage()), bad);
      }
    }
    if (!together.isEmpty()) {
      throw new IOException(
          "the input ends inside an atomic write, after event %d of %s: it is truncated, so export it again"
              .formatted(together.getLast().sequenceNr(), together.getLast().persistenceId()));
    }
    if (isFirstLine) {
      throw new IOException("the input has no line: is it an export?");
    }
    return events;
  }

  private void take(EventLine line, List<EventLine.Event> together) throws IOException {
    String id = line.persistenceId();
    if (!together.isEmpty() && !isNext(line, together.getLast())) {
      throw new IOException(
          "event %d of %s is atomic with the next one, which must follow in this line"
              .formatted(together.getLast().sequenceNr(), together.getLast().persistenceId()));
    }
    long highest = store.highestSequenceNr(id);
    switch (line) {
      case EventLine.Header header when isNew && isFirstLine -> {
        store.continueFrom(header.lineage());
        positionsEnd = header.lineage().end();
      }
      // The events that follow join another journal, whose readers have not seen them.
      case EventLine.Header header -> positionsEnd = 0;
      case EventLine.Deleted deleted -> {
        if (highest >= deleted.deletedTo()) {
          throw new IOException(
              "%s has events up to %d already: leave the line out".formatted(id, highest));
        }
        if (highest == 0) {
          store.begin(id, deleted.deletedTo());
          lastRead.put(id, 0L);
        } else {
          missing.put(id, deleted.deletedTo());
        }
      }
      case EventLine.Event event -> {
        if (together.isEmpty() && !isKeptForConsumer(event)) {
          checkFollows(event, Math.max(highest, missing.getOrDefault(id, 0L)));
        }
        lastRead.computeIfPresent(id, (same, last) -> event.sequenceNr());
        together.add(event);
        progress.accept(++events);
        if (!event.atomicWithNext()) {
          write(together);
          together.clear();
        }
      }
    }
  }

  /** Returns whether the event is covered by its id's deletion line, and is no duplicate. */
  private boolean isKeptForConsumer(EventLine.Event event) {
    String id = event.persistenceId();
    return event.sequenceNr() <= store.deletedTo(id)
        && event.sequenceNr() > lastRead.getOrDefault(id, Long.MAX_VALUE);
  }

  private static boolean isNext(EventLine line, EventLine.Event last) {
    return line instanceof EventLine.Event event
        && event.persistenceId().equals(last.persistenceId())
        && event.sequenceNr() == last.sequenceNr() + 1;
  }

  private static void checkFollows(EventLine.Event event, long highest) throws IOException {
    String id = event.persistenceId();
    if (event.sequenceNr() <= highest) {
      throw new IOException(
          "event %d of %s already exists: the journal or an earlier line has its events up to %d. Remove the duplicate lines, or import into a new folder"
              .formatted(event.sequenceNr(), id, highest));
    }
    if (event.sequenceNr() > highest + 1) {
      var gap = new EventLine.Deleted(id, event.sequenceNr() - 1);
      throw new IOException(
          "event %d of %s is missing before event %d. Export it too, or, if there is none, put this line before: %s"
              .formatted(highest + 1, id, event.sequenceNr(), gap.toJson()));
    }
  }

  private void write(List<EventLine.Event> events) throws IOException {
    List<byte[]> encoded = events.stream().map(event -> event.event().encode()).toList();
    EventLine.Event first = events.getFirst();
    var write = new JournalRecord.Write(first.persistenceId(), first.sequenceNr(), encoded);
    long position = first.position().orElse(-1);
    if (position >= nextPosition && position + events.size() <= positionsEnd) {
      store.importWrite(write, position);
      nextPosition = position + events.size();
    } else {
      positionsEnd = 0; // a later event with its old position would overtake this one
      store.importWrite(write);
    }
  }

  private void gathered() throws IOException {
    if (isNew && store.gatheredBytes() >= COMMIT_BYTES) {
      store.commit();
    } else if (!isNew && store.gatheredBytes() > MAX_ADDED_BYTES) {
      throw new IOException(
          "this is more than the %d MB that can be added to a journal at once. Import less, or export the journal too, and import both into a new folder"
              .formatted(MAX_ADDED_BYTES >> 20));
    }
  }
}
