package dev.troupe.journal.store;

import dev.troupe.log.storage.ChecksummedFile;
import dev.troupe.log.storage.CorruptFileException;
import dev.troupe.log.storage.Storage;
import dev.troupe.log.storage.UnusableDataException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.LongUnaryOperator;

/** The position of each consumer. The file may lag behind, which only keeps events longer. */
final class Consumers {

  private static final String FILE = "consumers";
  private static final long MAGIC = 0x54524f5550454355L; // "TROUPECU"
  private static final int VERSION = 1;

  /** The position of a consumer that was cut off. */
  private static final long CUT_OFF = -1;

  private final Storage storage;
  private final SortedMap<String, Long> positions = new TreeMap<>();

  /**
   * The position from which a consumer's lag counts at the earliest: the end of the log when it
   * registered or the store was opened.
   */
  private final SortedMap<String, Long> begun = new TreeMap<>();

  private boolean isNewer;

  /** Whether a new consumer is not on disk yet, so that a retry must save it. */
  private boolean isRegistrationPending;

  private Consumers(Storage storage) {
    this.storage = storage;
  }

  /** Fails on a corrupt file, since ignoring it could drop events that a consumer needs. */
  static Consumers load(Storage storage, long end) throws IOException {
    var consumers = new Consumers(storage);
    if (storage.list().contains(FILE)) {
      try {
        ByteBuffer body = ChecksummedFile.read(storage, FILE, MAGIC).body();
        for (long left = ByteSink.varLong(body); left > 0; left--) {
          consumers.positions.put(ByteSink.text(body), body.getLong());
        }
      } catch (CorruptFileException damaged) {
        throw new UnusableDataException(
            damaged.getMessage()
                + "; delete it to continue. The consumers' offsets are then lost, so events that they have not read yet may be deleted",
            damaged);
      }
    }
    consumers.positions.keySet().forEach(name -> consumers.begun.put(name, end));
    // If the log lost its end, new events will reuse positions that a consumer has passed.
    consumers.move(position -> Math.min(position, end - 1));
    consumers.save();
    return consumers;
  }

  SortedMap<String, Long> positions() {
    return Collections.unmodifiableSortedMap(positions);
  }

  /** Durably registers the consumers of an imported journal. */
  void restore(SortedMap<String, Long> imported, long end) throws IOException {
    positions.putAll(imported);
    imported.keySet().forEach(name -> begun.put(name, end));
    isNewer |= !imported.isEmpty();
    save();
  }

  /**
   * Moves the consumers that have seen the last event to the end of the log. The index compares
   * positions with addresses, so it would otherwise keep the cleaner's copies of events that they
   * have seen.
   */
  void advanceCaughtUp(long lastEvent, long newest) {
    move(position -> position >= lastEvent ? Math.max(position, newest) : position);
  }

  /** Excludes bytes that the cleaner has copied from every consumer's lag. */
  void excuse(long bytes) {
    begun.replaceAll((name, from) -> Math.max(from, positions.get(name)) + bytes);
  }

  private void move(LongUnaryOperator target) {
    positions.replaceAll(
        (name, position) -> {
          long moved = position == CUT_OFF ? position : target.applyAsLong(position);
          isNewer |= moved != position;
          return moved;
        });
  }

  /** Returns the position up to which all consumers have seen all events. */
  long mark() {
    return positions.values().stream()
        .filter(position -> position != CUT_OFF)
        .min(Long::compare)
        .orElse(Long.MAX_VALUE);
  }

  /**
   * @throws ConsumerCutOffException if events may be gone that it has not seen
   */
  void seen(String name, long position, long end) throws IOException {
    ByteSink.requireWellFormed("consumer name", name);
    Long before = positions.get(name);
    if (before != null && before == CUT_OFF) {
      throw new ConsumerCutOffException(name);
    }
    if (before == null || before < position) {
      positions.put(name, position);
      isNewer = true;
    }
    if (before == null) {
      begun.put(name, end);
      isRegistrationPending = true;
    }
    if (isRegistrationPending) {
      save();
    }
  }

  void forget(String name) throws IOException {
    if (positions.remove(name) != null) {
      begun.remove(name);
      isNewer = true;
      save();
    }
  }

  /** Cuts off the consumers that have not reached this position. */
  void cutOff(long before, Consumer<String> warnings) {
    positions.replaceAll(
        (name, position) -> {
          if (position == CUT_OFF || Math.max(position, begun.get(name)) >= before) {
            return position;
          }
          isNewer = true;
          warnings.accept(new ConsumerCutOffException(name).getMessage());
          return CUT_OFF;
        });
  }

  void save() throws IOException {
    if (isNewer) {
      ByteSink body = new ByteSink().putVarLong(positions.size());
      positions.forEach((name, position) -> body.putText(name).putLong(position));
      new ChecksummedFile(MAGIC, VERSION, body.bytes()).write(storage, FILE);
      isNewer = false;
      isRegistrationPending = false;
    }
  }
}
