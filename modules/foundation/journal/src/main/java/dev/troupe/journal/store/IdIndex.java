package dev.troupe.journal.store;

import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.LongPredicate;
import java.util.stream.LongStream;

/**
 * The addresses of the records of one persistence id. Records may be added in any order and more
 * than once; see the package Javadoc.
 */
final class IdIndex {

  private static final long NONE = -1;

  /** The address of a write, and its number of events. */
  record Found(long offset, int count) {}

  private static final int FIRST = 0;
  private static final int COUNT = 1;
  private static final int OFFSET = 2;
  private static final int LENGTH = 3;

  /** A row for each write, with the columns above. */
  private final Rows writes = new Rows(4);

  private final String name;
  private final int number;
  private long highest;

  /** From the latest deletion record. */
  private long deletedTo;

  /** For durable states, whose replacement of earlier writes has no deletion record. */
  private long replacedTo;

  private long deletionOffset = NONE;
  private int deletionLength;

  /**
   * @param number the first id has 0
   */
  IdIndex(String name, int number) {
    this.name = name;
    this.number = number;
  }

  String name() {
    return name;
  }

  int number() {
    return number;
  }

  long highest() {
    return highest;
  }

  long deletedTo() {
    return Math.max(deletedTo, replacedTo);
  }

  /**
   * Adds a write, and returns whether it is live and was not known before.
   *
   * @param mark deleted writes after this address are kept for consumers
   */
  boolean write(long firstNr, int events, long at, int bytes, long mark) {
    highest = Math.max(highest, firstNr + events - 1);
    if (firstNr + events - 1 <= deletedTo() && at + events - 1 <= mark) {
      return false;
    }
    Optional<long[]> known = writes.find(firstNr);
    // The later copy wins, since the segment of the earlier one may be deleted.
    long latest = known.map(row -> Math.max(row[OFFSET], at)).orElse(at);
    int length = known.map(row -> (int) row[LENGTH]).orElse(bytes);
    writes.put(firstNr, events, latest, length);
    return known.isEmpty();
  }

  /** Returns the live write that starts with this sequence number, if any. */
  Optional<Found> find(long firstNr) {
    return writes.find(firstNr).map(row -> new Found(row[OFFSET], (int) row[COUNT]));
  }

  /** Whether {@link #find} may know a write that begins with this sequence number. */
  boolean reachesBackTo(long firstNr) {
    return writes.size() > 0 && writes.firstKey() <= firstNr;
  }

  /** Applies a deletion record, and returns the number of bytes that became garbage. */
  long delete(long to, long highestThen, long at, int bytes, long mark) {
    highest = Math.max(highest, highestThen);
    long garbage = bytes;
    if (to > deletedTo || (to == deletedTo && at > deletionOffset)) {
      garbage = deletionLength;
      deletionOffset = at;
      deletionLength = bytes;
    }
    deletedTo = Math.max(deletedTo, to);
    return garbage + dropDead(mark);
  }

  /** Lets the latest write replace all earlier ones, and returns the bytes that became garbage. */
  long keepLatest(long mark) {
    if (writes.size() > 0) {
      replacedTo = Math.max(replacedTo, writes.lastKey() - 1);
    }
    return dropDead(mark);
  }

  /** Drops the deleted writes at or before the mark, and returns their size in bytes. */
  long dropDead(long mark) {
    int dead = 0;
    long bytes = 0;
    for (var write = writes.all(); write.next() && isDead(write.row, mark); ) {
      dead++;
      bytes += write.row[LENGTH];
    }
    writes.removeFirst(dead);
    return bytes;
  }

  /**
   * Drops the last deleted write whose address matches, and all writes before it.
   *
   * @return the number of writes dropped
   */
  int dropDeletedAt(LongPredicate address) {
    int deleted = 0;
    int dropped = 0;
    for (var write = writes.all(); write.next() && isDead(write.row, Long.MAX_VALUE); ) {
      deleted++;
      if (address.test(write.row[OFFSET])) {
        dropped = deleted;
      }
    }
    writes.removeFirst(dropped);
    return dropped;
  }

  private boolean isDead(long[] write, long mark) {
    return write[FIRST] + write[COUNT] - 1 <= deletedTo()
        && write[OFFSET] + write[COUNT] - 1 <= mark;
  }

  /** The addresses of the records that hold events from {@code from} to {@code to}. */
  long[] addresses(long from, long to, int limit) {
    var addresses = LongStream.builder();
    int found = 0;
    for (var write = writes.from(from); found < limit && write.next() && write.row[FIRST] <= to; ) {
      if (write.row[FIRST] + write.row[COUNT] - 1 >= from) {
        addresses.add(write.row[OFFSET]);
        found++;
      }
    }
    return addresses.build().toArray();
  }

  void forEachLive(Consumer<LiveRecord> visitor) {
    for (var write = writes.all(); write.next(); ) {
      long first = write.row[FIRST];
      visitor.accept(
          new LiveRecord(
              write.row[OFFSET], (int) write.row[LENGTH], (at, bytes) -> move(first, at, bytes)));
    }
    if (deletionOffset != NONE) {
      visitor.accept(
          new LiveRecord(deletionOffset, deletionLength, (at, bytes) -> deletionOffset = at));
    }
  }

  void encode(ByteSink sink) {
    sink.putVarLong(highest).putVarLong(deletedTo);
    sink.putLong(deletionOffset).putVarLong(deletionLength).putVarLong(writes.size());
    long previous = 0;
    for (var write = writes.all(); write.next(); ) {
      sink.putVarLong(write.row[FIRST] - previous).putVarLong(write.row[COUNT]);
      sink.putVarLong(write.row[OFFSET]).putVarLong(write.row[LENGTH]);
      previous = write.row[FIRST];
    }
  }

  static IdIndex decode(String name, int number, ByteBuffer source) {
    IdIndex id = new IdIndex(name, number);
    id.highest = ByteSink.varLong(source);
    id.deletedTo = ByteSink.varLong(source);
    id.deletionOffset = source.getLong();
    id.deletionLength = (int) ByteSink.varLong(source);
    long first = 0;
    for (long left = ByteSink.varLong(source); left > 0; left--) {
      first += ByteSink.varLong(source);
      long count = ByteSink.varLong(source);
      long offset = ByteSink.varLong(source);
      id.writes.put(first, count, offset, ByteSink.varLong(source));
    }
    return id;
  }

  private void move(long firstNr, long newOffset, int newLength) {
    long count = writes.find(firstNr).orElseThrow()[COUNT];
    writes.put(firstNr, count, newOffset, newLength);
  }
}
