package dev.troupe.log.lsm;

import dev.troupe.log.storage.Storage;
import java.io.Closeable;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.function.LongFunction;
import java.util.function.UnaryOperator;

/**
 * The table files that one flush or merge wrote: the changes of a range of log entries, divided by
 * key.
 *
 * <p>A single file is named after that range, {@code AFTER-UPTO.table}. One of several is named
 * {@code AFTER-UPTO-NUMBER-FINGERPRINT.table}. The fingerprint depends on the content, because
 * members divide the same range at different keys and must not mix their files.
 *
 * @param files in key order; at least one
 */
record SortedRun(List<TableFile> files) implements Closeable {

  private static final int RANGE_LENGTH = 33;

  static String range(long after, long upTo) {
    return "%016x-%016x".formatted(after, upTo);
  }

  /** Returns the range that a file's name begins with. */
  static String range(String file) {
    return file.substring(0, Math.min(RANGE_LENGTH, file.length()));
  }

  static long upTo(String file) {
    return Long.parseUnsignedLong(file.substring(17, RANGE_LENGTH), 16);
  }

  long upTo() {
    return upTo(files.getFirst().name());
  }

  long after() {
    return Long.parseUnsignedLong(files.getFirst().name().substring(0, 16), 16);
  }

  /** Opens the runs that these files belong to, in the same order. */
  static List<SortedRun> open(Storage storage, List<String> names) throws IOException {
    var runs = new LinkedHashMap<String, List<TableFile>>();
    try {
      for (String name : names) {
        runs.computeIfAbsent(range(name), any -> new ArrayList<>())
            .add(TableFile.open(storage, name));
      }
    } catch (IOException e) {
      new SortedRun(runs.values().stream().flatMap(List::stream).toList()).close();
      throw e;
    }
    return runs.values().stream().map(SortedRun::new).toList();
  }

  /**
   * Writes the entries durably. After a failure, no new file remains.
   *
   * @param maxFileBytes a file ends once its entries have this size
   */
  static SortedRun write(
      Storage storage,
      String range,
      Entries entries,
      UnaryOperator<byte[]> families,
      long expectedFamilies,
      long maxFileBytes)
      throws IOException {
    List<String> before = storage.list();
    var written = new ArrayList<TableFile>();
    var source = new Divided(entries, maxFileBytes);
    long familiesPerFile = Math.min(expectedFamilies, maxFileBytes / TableFile.MIN_ENTRY_BYTES);
    try {
      do {
        LongFunction<String> name =
            fingerprint ->
                written.isEmpty() && !source.hasMore
                    ? range
                    : "%s-%06x-%016x".formatted(range, written.size(), fingerprint);
        source.bytes = 0;
        written.add(TableFile.write(storage, range, name, source, families, familiesPerFile));
      } while (source.hasMore);
    } catch (IOException e) {
      try {
        for (TableFile file : written) {
          file.close();
          if (!before.contains(file.name())) {
            storage.delete(file.name()); // it may be what fills the disk
          }
        }
      } catch (IOException also) {
        e.addSuppressed(also);
      }
      throw e;
    }
    return new SortedRun(List.copyOf(written));
  }

  /** Ends when a file is full, and continues once {@link #bytes} is reset. */
  private static final class Divided extends Entries {
    private final Entries all;
    private final long maxBytes;
    private long bytes;
    private boolean hasMore;

    Divided(Entries all, long maxBytes) {
      this.all = all;
      this.maxBytes = maxBytes;
    }

    @Override
    public boolean next() throws IOException {
      if (!hasMore && !all.next()) {
        return false;
      }
      hasMore = bytes >= maxBytes;
      bytes += TableFile.entryBytes(all.key(), all.value());
      return !hasMore && moveTo(all.key(), all.value());
    }
  }

  long size() {
    return files.stream().mapToLong(TableFile::size).sum();
  }

  /** Returns the number of the file that would contain the key. */
  private int find(byte[] key) {
    return BinarySearch.last(
        0, files.size(), file -> files.get(file).blocks().startsAtOrBefore(0, key));
  }

  /** Returns false if the run certainly has no key of this family from this key on. */
  boolean mayHave(byte[] key, byte[] family) {
    int at = find(key);
    return files.get(at).mayHave(family)
        || at + 1 < files.size()
            && LsmTree.startsWith(files.get(at + 1).blocks().firstKey(), family);
  }

  /** Returns the entries from this key on. */
  Entries from(byte[] key) {
    Iterator<TableFile> rest = files.listIterator(find(key));
    return new Entries() {
      private Entries current = rest.next().from(key);

      @Override
      public boolean next() throws IOException {
        while (!current.next()) {
          if (!rest.hasNext()) {
            return false;
          }
          current = rest.next().from(key);
        }
        return moveTo(current.key(), current.value());
      }
    };
  }

  @Override
  public void close() throws IOException {
    for (TableFile file : files) {
      file.close();
    }
  }
}
