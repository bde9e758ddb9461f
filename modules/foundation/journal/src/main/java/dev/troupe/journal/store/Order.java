package dev.troupe.journal.store;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.function.IntUnaryOperator;
import java.util.function.Predicate;

/**
 * All writes of all ids, in write order. A write's position is its original address, and does not
 * change when the cleaner moves it.
 */
final class Order {

  /**
   * A write.
   *
   * @param id by its number
   * @param first its first sequence number
   */
  record Entry(long position, int id, long first, List<String> tags) {}

  /** A row for each write, as an entry has it, with the tags by their number. */
  private Rows writes = new Rows(4);

  private TagSets sets = new TagSets();

  /** Iterates over the writes, which must not change meanwhile. */
  record Cursor(Rows.Cursor rows, TagSets sets) {

    boolean next() {
      return rows.next();
    }

    Entry entry() {
      long[] row = rows.row;
      return new Entry(row[0], (int) row[1], row[2], sets.get((int) row[3]));
    }
  }

  /** Starts at the last write at or before this position, or else at the first. */
  Cursor from(long position) {
    return new Cursor(writes.from(position), sets);
  }

  /** The position of the last write; 0 if there is none. */
  long newest() {
    return writes.size() == 0 ? 0 : writes.lastKey();
  }

  void add(Entry write) {
    writes.put(write.position(), write.id(), write.first(), sets.number(write.tags()));
  }

  /** Removes the writes that are not needed, and tag sets that are no longer used. */
  void tidy(Predicate<Entry> isNeeded) {
    var needed = new Order();
    for (var write = from(0); write.next(); ) {
      Entry entry = write.entry();
      if (isNeeded.test(entry)) {
        needed.add(entry);
      }
    }
    writes = needed.writes;
    sets = needed.sets;
  }

  /**
   * @param renumbering maps the number of an id to its number in the checkpoint
   */
  void encode(ByteSink sink, IntUnaryOperator renumbering) {
    sets.encode(sink);
    sink.putVarLong(writes.size());
    long before = 0;
    for (var write = writes.all(); write.next(); ) {
      sink.putVarLong(write.row[0] - before).putVarLong(renumbering.applyAsInt((int) write.row[1]));
      sink.putVarLong(write.row[2]).putVarLong(write.row[3]);
      before = write.row[0];
    }
  }

  static Order decode(ByteBuffer source) {
    var order = new Order();
    order.sets = TagSets.decode(source);
    long position = 0;
    for (long left = ByteSink.varLong(source); left > 0; left--) {
      position += ByteSink.varLong(source);
      long id = ByteSink.varLong(source);
      long first = ByteSink.varLong(source);
      order.writes.put(position, id, first, ByteSink.varLong(source));
    }
    return order;
  }
}
