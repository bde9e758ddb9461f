package dev.troupe.log.lsm;

import dev.troupe.log.lsm.BlockIndex.Block;
import dev.troupe.log.storage.AppendFile;
import dev.troupe.log.storage.CorruptFileException;
import dev.troupe.log.storage.ReadFile;
import dev.troupe.log.storage.Storage;
import dev.troupe.log.storage.StorageFiles;
import java.io.ByteArrayOutputStream;
import java.io.Closeable;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.function.LongFunction;
import java.util.function.UnaryOperator;
import java.util.zip.CRC32C;

/**
 * An immutable file of sorted entries (an SSTable).
 *
 * <p>Format, version 1 (big-endian): the blocks; the Bloom filter and its CRC32C (4), which older
 * files lack; the index; and a footer of 32 bytes: magic (8), version (4), index offset (8), index
 * length (4), index CRC32C (4), filter length (4; 0 if there is none). A block is a sequence of
 * entries: key length (2), key, value length (4; -1 for a tombstone), value. The index has for each
 * block: offset (8), length (4), CRC32C (4), length of the first key (2), first key.
 *
 * @param filter null in an older file
 */
record TableFile(
    Storage storage, String name, ReadFile in, long size, BlockIndex blocks, KeyFilter filter)
    implements Closeable {

  static final String SUFFIX = ".table";

  /** The suffix of a file while it is being written. */
  static final String UNFINISHED = ".tmp";

  /** The size of an entry without its key and value. */
  static final int MIN_ENTRY_BYTES = Short.BYTES + Integer.BYTES;

  /** "TroupeLS" */
  private static final long MAGIC = 0x54726f7570654c53L;

  private static final int VERSION = 1;
  private static final int FOOTER_BYTES = 32;

  /** Assumed for files without a filter. */
  private static final int TYPICAL_FAMILY_BYTES = 64;

  /** A block ends once it has this size. A lookup reads one block. */
  private static final int BLOCK_BYTES = 32 * 1024;

  /** Without this, one fsync of gigabytes would delay the fsyncs of a log on the same disk. */
  private static final int FSYNC_EVERY_BYTES = 16 << 20;

  /**
   * Writes the entries to a file, atomically and durably.
   *
   * @param prefix names the file while it is being written
   * @param naming returns the final name, without its suffix, for a fingerprint of the content
   * @param families maps each key to what the Bloom filter stores for it
   * @param expectedFamilies an estimate of their number
   */
  static TableFile write(
      Storage storage,
      String prefix,
      LongFunction<String> naming,
      Entries entries,
      UnaryOperator<byte[]> families,
      long expectedFamilies)
      throws IOException {
    String temporary = prefix + SUFFIX + UNFINISHED;
    String name;
    StorageFiles.delete(storage, temporary::equals);
    try (AppendFile out = storage.openForAppend(temporary)) {
      long end = 0;
      var blocks = new BlockIndex.Builder();
      var gathered = new ByteArrayOutputStream(BLOCK_BYTES * 2);
      var to = new DataOutputStream(gathered);
      byte[] first = null;
      var keys = new KeyFilter.Builder(expectedFamilies);
      while (entries.next()) {
        keys.add(families.apply(entries.key()));
        first = first == null ? entries.key() : first;
        put(to, entries.key(), entries.value());
        if (gathered.size() >= BLOCK_BYTES) {
          end = append(out, gathered, first, end, blocks);
          first = null;
        }
      }
      if (first != null) {
        end = append(out, gathered, first, end, blocks);
      }
      byte[] filter = keys.build().bytes();
      to.write(filter);
      to.writeInt(checksum(filter));
      out.append(ByteBuffer.wrap(gathered.toByteArray()));
      end += gathered.size();
      byte[] index = blocks.bytes();
      out.append(ByteBuffer.wrap(index));
      var footer = ByteBuffer.allocate(FOOTER_BYTES).putLong(MAGIC).putInt(VERSION).putLong(end);
      footer.putInt(index.length).putInt(checksum(index)).putInt(filter.length);
      out.append(footer.rewind());
      name = naming.apply(end << 32 | Integer.toUnsignedLong(checksum(index))) + SUFFIX;
      out.force();
    } catch (IOException e) {
      try {
        storage.delete(temporary); // it may be what fills the disk
      } catch (IOException also) {
        e.addSuppressed(also);
      }
      throw e;
    }
    storage.rename(temporary, name);
    storage.forceFolder();
    return open(storage, name);
  }

  private static void put(DataOutputStream to, byte[] key, byte[] value) throws IOException {
    to.writeShort(key.length);
    to.write(key);
    to.writeInt(value == null ? -1 : value.length);
    if (value != null) {
      to.write(value);
    }
  }

  private static long append(
      AppendFile out,
      ByteArrayOutputStream gathered,
      byte[] first,
      long at,
      BlockIndex.Builder blocks)
      throws IOException {
    byte[] bytes = gathered.toByteArray();
    gathered.reset();
    out.append(ByteBuffer.wrap(bytes));
    blocks.add(new Block(at, bytes.length, checksum(bytes)), first);
    if ((at + bytes.length) / FSYNC_EVERY_BYTES > at / FSYNC_EVERY_BYTES) {
      out.force();
    }
    return at + bytes.length;
  }

  private static int checksum(byte[] bytes) {
    CRC32C crc = new CRC32C();
    crc.update(bytes);
    return (int) crc.getValue();
  }

  static TableFile open(Storage storage, String name) throws IOException {
    ReadFile in = storage.openForRead(name);
    try {
      long size = in.size();
      ByteBuffer footer = ByteBuffer.allocate(FOOTER_BYTES);
      if (size < FOOTER_BYTES || in.read(footer, size - FOOTER_BYTES) < FOOTER_BYTES) {
        throw new CorruptFileException(storage, name, "it has " + size + " bytes");
      }
      footer.flip();
      if (footer.getLong() != MAGIC) {
        throw new CorruptFileException(storage, name, "it is not a table file");
      }
      int version = footer.getInt();
      if (version != VERSION) {
        throw new CorruptFileException(
            storage, name, "its format is " + version + ": use the build that wrote it");
      }
      long at = footer.getLong();
      int length = footer.getInt();
      if (at < 0 || at + length != size - FOOTER_BYTES) {
        throw new CorruptFileException(storage, name, "the offset of its index is invalid");
      }
      byte[] index = bytes(storage, name, in, at, length, footer.getInt(), "index");
      var filter = filter(storage, name, in, at, footer.getInt());
      return new TableFile(storage, name, in, size, new BlockIndex(index), filter);
    } catch (IOException | RuntimeException e) {
      in.close();
      throw e;
    }
  }

  private static KeyFilter filter(Storage storage, String name, ReadFile in, long end, int length)
      throws IOException {
    if (length == 0) {
      return null;
    }
    long at = end - length - Integer.BYTES;
    var checksum = ByteBuffer.allocate(Integer.BYTES);
    if (length < 0 || at < 0 || in.read(checksum, at + length) < Integer.BYTES) {
      throw new CorruptFileException(storage, name, "the length of its filter is invalid");
    }
    return new KeyFilter(bytes(storage, name, in, at, length, checksum.flip().getInt(), "filter"));
  }

  private static byte[] bytes(
      Storage storage, String name, ReadFile in, long at, int length, int checksum, String what)
      throws IOException {
    byte[] bytes = new byte[length];
    if (in.read(ByteBuffer.wrap(bytes), at) < length || checksum(bytes) != checksum) {
      throw new CorruptFileException(
          storage, name, "the checksum of the %s at offset %d does not match".formatted(what, at));
    }
    return bytes;
  }

  /** Verifies the checksums of all blocks; {@link #open} has verified the rest. */
  void verifyBlocks() throws IOException {
    for (int i = 0; i < blocks.size(); i++) {
      readBlock(i);
    }
  }

  private byte[] readBlock(int number) throws IOException {
    Block it = blocks.get(number);
    return bytes(storage, name, in, it.offset(), it.length(), it.checksum(), "block");
  }

  /** Returns the size of the entries, without the filter and the index. */
  long entryBytes() {
    if (blocks.size() == 0) {
      return 0;
    }
    Block last = blocks.get(blocks.size() - 1);
    return last.offset() + last.length();
  }

  static int entryBytes(byte[] key, byte[] value) {
    return MIN_ENTRY_BYTES + key.length + (value == null ? 0 : value.length);
  }

  long estimatedFamilies() {
    return filter == null ? size / TYPICAL_FAMILY_BYTES : filter.estimatedKeys();
  }

  /** Returns false if the file certainly has no key of this family. */
  boolean mayHave(byte[] family) {
    return filter == null || filter.mayHave(family);
  }

  /** Returns the entries from this key on. It reads a block at a time. */
  Entries from(byte[] first) {
    return new Entries() {
      private int nextBlock = blocks.find(first);
      private ByteBuffer block = ByteBuffer.allocate(0);

      @Override
      public boolean next() throws IOException {
        while (block.hasRemaining() || nextBlock < blocks.size()) {
          if (!block.hasRemaining()) {
            block = ByteBuffer.wrap(readBlock(nextBlock++));
          }
          byte[] all = block.array();
          int keyAt = block.position() + Short.BYTES;
          int keyEnd = keyAt + Short.toUnsignedInt(block.getShort());
          int valueLength = block.getInt(keyEnd);
          int valueAt = keyEnd + Integer.BYTES;
          block.position(valueAt + Math.max(0, valueLength));
          boolean isReached = key() != null;
          if (isReached
              || Arrays.compareUnsigned(all, keyAt, keyEnd, first, 0, first.length) >= 0) {
            return moveTo(
                Arrays.copyOfRange(all, keyAt, keyEnd),
                valueLength < 0 ? null : Arrays.copyOfRange(all, valueAt, block.position()));
          }
        }
        return false;
      }
    };
  }

  @Override
  public void close() throws IOException {
    in.close();
  }
}
