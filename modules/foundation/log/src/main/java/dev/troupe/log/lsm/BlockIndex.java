package dev.troupe.log.lsm;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.stream.IntStream;

/**
 * The index of the blocks of a {@link TableFile}. It is searched in its stored form, because an
 * object per block would double its memory.
 */
final class BlockIndex {

  record Block(long offset, int length, int checksum) {}

  /** The size of an entry before its key. The last two bytes are the key's length. */
  private static final int HEAD = 18;

  /** Collects the blocks of a file. */
  static final class Builder {
    private final ByteArrayOutputStream all = new ByteArrayOutputStream();

    void add(Block block, byte[] first) {
      var head = ByteBuffer.allocate(HEAD).putLong(block.offset()).putInt(block.length());
      all.writeBytes(head.putInt(block.checksum()).putShort((short) first.length).array());
      all.writeBytes(first);
    }

    byte[] bytes() {
      return all.toByteArray();
    }
  }

  private final ByteBuffer all;
  private final int[] starts;

  BlockIndex(byte[] bytes) {
    all = ByteBuffer.wrap(bytes);
    starts = IntStream.iterate(0, at -> at < bytes.length, this::end).toArray();
  }

  private int end(int start) {
    return start + HEAD + Short.toUnsignedInt(all.getShort(start + HEAD - Short.BYTES));
  }

  int size() {
    return starts.length;
  }

  byte[] firstKey() {
    return starts.length == 0 ? new byte[0] : Arrays.copyOfRange(all.array(), HEAD, end(0));
  }

  Block get(int number) {
    int at = starts[number];
    return new Block(all.getLong(at), all.getInt(at + 8), all.getInt(at + 12));
  }

  /** Returns the number of the block that would contain the key. */
  int find(byte[] key) {
    return BinarySearch.last(0, starts.length, block -> startsAtOrBefore(block, key));
  }

  boolean startsAtOrBefore(int block, byte[] key) {
    int at = starts[block];
    return Arrays.compareUnsigned(all.array(), at + HEAD, end(at), key, 0, key.length) <= 0;
  }
}
