package dev.troupe.journal.store;

import dev.troupe.log.lsm.BinarySearch;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * Rows of integers, sorted by their first column, which is the key. Each row is delta-encoded
 * against the previous one in a few bytes, in blocks that are decoded independently.
 */
final class Rows {

  private static final int BLOCK_ROWS = 64;

  private final List<byte[]> blocks = new ArrayList<>(1);
  private final long[] last;
  private int inLastBlock;
  private int size;

  /**
   * @param columns at most eight
   */
  Rows(int columns) {
    last = new long[columns];
  }

  int size() {
    return size;
  }

  /** The key of the first row, when there is one. */
  long firstKey() {
    return firstKey(0);
  }

  /** The key of the last row, when there is one. */
  long lastKey() {
    return last[0];
  }

  /** Adds a row, or replaces the one with its key. */
  void put(long... row) {
    if (size > 0 && row[0] <= last[0]) {
      insert(row);
      return;
    }
    boolean begins = size == 0 || inLastBlock >= BLOCK_ROWS;
    ByteSink sink = new ByteSink();
    encode(sink, begins ? new long[row.length] : last, row);
    if (begins) {
      blocks.add(new byte[0]);
      inLastBlock = 0;
    }
    byte[] before = blocks.getLast();
    ByteBuffer added = sink.bytes();
    byte[] block = Arrays.copyOf(before, before.length + added.remaining());
    added.get(block, before.length, added.remaining());
    blocks.set(blocks.size() - 1, block);
    System.arraycopy(row, 0, last, 0, row.length);
    inLastBlock++;
    size++;
  }

  /** The row with this key. */
  Optional<long[]> find(long key) {
    if (size > 0 && key <= last[0]) {
      var cursor = new Cursor(blockOf(key));
      while (cursor.next() && cursor.row[0] <= key) {
        if (cursor.row[0] == key) {
          return Optional.of(cursor.row);
        }
      }
    }
    return Optional.empty();
  }

  /** From the first row on. */
  Cursor all() {
    return new Cursor(0);
  }

  /** Starts at the last row whose key is at most this one, or else at the first. */
  Cursor from(long key) {
    int block = size == 0 ? 0 : blockOf(key);
    int before = 0;
    for (var cursor = new Cursor(block); cursor.next() && cursor.row[0] <= key; ) {
      before++;
    }
    var cursor = new Cursor(block);
    for (int i = 1; i < before; i++) {
      cursor.next();
    }
    return cursor;
  }

  /** Removes the first rows. */
  void removeFirst(int rows) {
    int left = rows;
    while (left > 0) {
      List<long[]> first = rows(0);
      int removed = Math.min(left, first.size());
      replace(0, first.subList(removed, first.size()));
      left -= removed;
    }
  }

  /** Iterates over the rows, which must not change meanwhile. */
  final class Cursor {

    /** The current row; overwritten by {@link #next()}. */
    final long[] row = new long[last.length];

    private int next;
    private ByteBuffer block = ByteBuffer.allocate(0);

    private Cursor(int block) {
      next = block;
    }

    /** Advances to the next row, if there is one. */
    boolean next() {
      if (!block.hasRemaining()) {
        if (next == blocks.size()) {
          return false;
        }
        block = ByteBuffer.wrap(blocks.get(next++));
        Arrays.fill(row, 0);
      }
      decode(block, row);
      return true;
    }
  }

  private void insert(long[] row) {
    int block = blockOf(row[0]);
    List<long[]> rows = rows(block);
    int place = 0;
    while (place < rows.size() && rows.get(place)[0] < row[0]) {
      place++;
    }
    if (place < rows.size() && rows.get(place)[0] == row[0]) {
      rows.set(place, row);
    } else {
      rows.add(place, row);
    }
    replace(block, rows);
  }

  /** The last block that begins at or before this key, or the first one. */
  private int blockOf(long key) {
    return BinarySearch.last(0, blocks.size(), block -> firstKey(block) <= key);
  }

  private long firstKey(int block) {
    var cursor = new Cursor(block);
    cursor.next();
    return cursor.row[0];
  }

  private List<long[]> rows(int block) {
    var rows = new ArrayList<long[]>();
    ByteBuffer bytes = ByteBuffer.wrap(blocks.get(block));
    long[] row = new long[last.length];
    while (bytes.hasRemaining()) {
      decode(bytes, row);
      rows.add(row.clone());
    }
    return rows;
  }

  /** Replaces a block by zero, one or two blocks with these rows. */
  private void replace(int block, List<long[]> rows) {
    boolean isLast = block == blocks.size() - 1;
    size += rows.size() - (isLast ? inLastBlock : rows(block).size());
    blocks.remove(block);
    int half = rows.size() < 2 * BLOCK_ROWS ? rows.size() : BLOCK_ROWS;
    if (half < rows.size()) {
      blocks.add(block, encode(rows.subList(half, rows.size())));
    }
    if (half > 0) {
      blocks.add(block, encode(rows.subList(0, half)));
    }
    if (isLast && !rows.isEmpty()) {
      System.arraycopy(rows.getLast(), 0, last, 0, last.length);
      inLastBlock = half < rows.size() ? rows.size() - half : half;
    }
  }

  private byte[] encode(List<long[]> rows) {
    var sink = new ByteSink();
    long[] before = new long[last.length];
    for (long[] row : rows) {
      encode(sink, before, row);
      before = row;
    }
    return sink.toArray();
  }

  /** A bit for each number that is not as expected, and by how much. */
  private static void encode(ByteSink sink, long[] before, long[] row) {
    int different = 0;
    for (int i = 0; i < row.length; i++) {
      different |= row[i] == expected(before, i) ? 0 : 1 << i;
    }
    sink.putByte(different);
    for (int i = 0; i < row.length; i++) {
      if ((different & 1 << i) != 0) {
        long by = row[i] - expected(before, i);
        sink.putVarLong(by << 1 ^ by >> 63);
      }
    }
  }

  /** Turns the row before into the next one. */
  private static void decode(ByteBuffer source, long[] row) {
    int different = source.get();
    for (int i = 0; i < row.length; i++) {
      row[i] = expected(row, i);
      if ((different & 1 << i) != 0) {
        long by = ByteSink.varLong(source);
        row[i] += by >>> 1 ^ -(by & 1);
      }
    }
  }

  /** The next key, and otherwise the same. */
  private static long expected(long[] before, int column) {
    return column == 0 ? before[0] + 1 : before[column];
  }
}
