package dev.troupe.log.lsm;

import dev.troupe.log.storage.Storage;
import dev.troupe.log.storage.StorageFiles;
import java.io.Closeable;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.apiguardian.api.API;

/**
 * A log-structured merge tree; see the package documentation.
 *
 * <p>One thread puts and reads. Meanwhile, a {@link Writing} may write files on any other thread.
 */
@API(status = API.Status.INTERNAL)
public final class LsmTree implements Closeable {

  /** A run is merged with the newer ones if it is at most this many times their total size. */
  private static final int MAX_SIZE_RATIO = 2;

  private static final String DISCARDED = ".gone";

  /** Decides which entries survive a full merge. It sees them in key order, without tombstones. */
  @FunctionalInterface
  public interface Survivors {
    boolean keeps(byte[] key, byte[] value);
  }

  /** The entries that the tree had at one time, without garbage, for any one thread to read. */
  public record Copy(Entries entries, Runnable release) {}

  /** A job that writes a file. */
  public interface Writing {

    /**
     * Runs the job. Call it at most once.
     *
     * @return the names of all files of the tree afterwards, newest first
     */
    List<String> write() throws IOException;
  }

  /**
   * Everything except {@link #fresh}.
   *
   * @param frozen the entries that are being flushed to a file
   * @param runs newest first
   */
  private record View(Memtable frozen, List<SortedRun> runs) {}

  private final Storage storage;
  private final Supplier<Survivors> survivors;
  private final UnaryOperator<byte[]> families;
  private Memtable fresh = new Memtable();
  private BiConsumer<byte[], byte[]> listener = (key, value) -> {};
  private volatile View view = new View(new Memtable(), List.of());

  private volatile long maxFileBytes = Long.MAX_VALUE;
  private volatile long minFreeBytes;

  /** The ranges of the runs that are being written and are not in the view yet. */
  private final Set<String> inProgress = new TreeSet<>();

  /** Runs that have left the view. They stay open because a read may still use them. */
  private final List<SortedRun> merged = new ArrayList<>();

  /** The runs of each open {@link Copy}. Their files may be deleted, but stay open. */
  private final List<SortedRun> copied = new ArrayList<>();

  /**
   * Creates an empty tree whose keys are grouped into families that are read together.
   *
   * @param storage a folder that contains no other {@code .table} files
   * @param survivors called once for each merge
   * @param families maps a key to its family: a prefix that no key of another family has. The Bloom
   *     filters store families, so this function must never change
   */
  public LsmTree(Storage storage, Supplier<Survivors> survivors, UnaryOperator<byte[]> families) {
    this.storage = storage;
    this.survivors = survivors;
    this.families = families;
  }

  /**
   * Makes later flushes and merges start a new file once the entries of one have this size. By
   * default each writes a single file, which is all that older builds can read.
   */
  public void limitFileSize(long bytes) {
    maxFileBytes = bytes;
  }

  /** Makes a merge fail rather than leave much less free space than this. */
  public void keepFree(long bytes) {
    minFreeBytes = bytes;
  }

  /** Returns about how many bytes are in no file yet. On any thread. */
  public long unflushedBytes() {
    return fresh.bytes + view.frozen().bytes;
  }

  /** Returns those of the files that are not in the folder. */
  public List<String> lacks(Collection<String> files) throws IOException {
    var lacking = new ArrayList<>(files);
    lacking.removeAll(storage.list());
    return lacking;
  }

  /** Replaces the content of the tree with these files, as returned by {@link Writing#write}. */
  public void restore(List<String> files) throws IOException {
    List<SortedRun> opened = SortedRun.open(storage, files);
    synchronized (this) {
      merged.addAll(view.runs());
      view = new View(new Memtable(), opened);
    }
    fresh = new Memtable();
  }

  public void put(byte[] key, byte[] value) {
    if (key.length > 0xffff) {
      throw new IllegalArgumentException(
          "the key has %d bytes, but the limit is 65535".formatted(key.length));
    }
    fresh.put(key, value);
    listener.accept(key, value);
  }

  public void delete(byte[] key) {
    put(key, null);
  }

  /** Sets a listener for every put and delete (with a null value). It may put other keys. */
  public void onChange(BiConsumer<byte[], byte[]> listener) {
    this.listener = listener;
  }

  public Optional<byte[]> get(byte[] key) throws IOException {
    View now = view;
    for (Memtable some : List.of(fresh, now.frozen())) {
      Memtable.Cell cell = some.get(key);
      if (cell != null) {
        return Optional.ofNullable(cell.value);
      }
    }
    byte[] family = families.apply(key);
    for (SortedRun run : now.runs()) {
      if (!run.mayHave(key, family)) {
        continue;
      }
      Entries found = run.from(key);
      if (found.next() && Arrays.equals(found.key(), key)) {
        return Optional.ofNullable(found.value());
      }
    }
    return Optional.empty();
  }

  /** Returns the entries from this key on. The cursor is valid until the next put. */
  public Entries from(byte[] key) throws IOException {
    return from(key, new byte[0]);
  }

  /** Returns the entries with this prefix from this key on, valid until the next put. */
  public Entries from(byte[] key, byte[] prefix) throws IOException {
    return from(key, prefix, run -> true);
  }

  /** Returns the entries of the key's family from this key on, valid until the next put. */
  public Entries family(byte[] key) throws IOException {
    byte[] family = families.apply(key);
    return from(key, family, run -> run.mayHave(key, family));
  }

  private Entries from(byte[] key, byte[] prefix, Predicate<SortedRun> which) throws IOException {
    View now = view;
    var sources = new ArrayList<Entries>();
    sources.add(fresh.from(key));
    sources.add(now.frozen().from(key));
    now.runs().stream().filter(which).forEach(run -> sources.add(run.from(key)));
    return Entries.live(new Merged(sources), prefix, (any, value) -> true);
  }

  /** Captures the current entries. It copies only those in memory. Release it exactly once. */
  public synchronized Copy copy() throws IOException {
    var memory = new Memtable();
    memory.putAll(fresh);
    List<SortedRun> runs = view.runs();
    var sources =
        new ArrayList<>(List.of(memory.from(new byte[0]), view.frozen().from(new byte[0])));
    runs.forEach(run -> sources.add(run.from(new byte[0])));
    var all = withoutGarbage(new Merged(sources));
    copied.addAll(runs);
    return new Copy(
        all,
        () -> {
          synchronized (this) {
            runs.forEach(copied::remove);
          }
        });
  }

  /** Fills an empty tree with the entries that another had at this log index. Returns the files. */
  public List<String> load(long index, Entries sorted) throws IOException {
    return thaw(view, List.of(write(SortedRun.range(0, index), sorted, 0)));
  }

  private Entries withoutGarbage(Entries all) {
    return Entries.live(all, new byte[0], survivors.get());
  }

  static boolean startsWith(byte[] key, byte[] prefix) {
    return key.length >= prefix.length
        && Arrays.equals(key, 0, prefix.length, prefix, 0, prefix.length);
  }

  /**
   * Freezes the entries in memory, and returns the job that flushes them to a file.
   *
   * @param index the last log entry whose changes they contain; it must increase
   */
  public Writing freeze(long index) {
    synchronized (this) {
      if (view.frozen().size() > 0) { // the previous flush failed
        var all = new Memtable();
        all.putAll(view.frozen());
        all.putAll(fresh);
        fresh = all;
      }
      view = new View(fresh, view.runs());
      fresh = new Memtable();
    }
    View frozen = view;
    return () -> write(frozen, index);
  }

  private List<String> write(View then, long index) throws IOException {
    if (then.frozen().size() == 0) {
      return thaw(then, List.of());
    }
    long from = then.runs().isEmpty() ? 0 : then.runs().getFirst().upTo();
    Entries entries = then.frozen().from(new byte[0]);
    return thaw(then, List.of(write(SortedRun.range(from, index), entries, then.frozen().size())));
  }

  /** Replaces the frozen entries with their run, unless the tree was restored meanwhile. */
  private synchronized List<String> thaw(View then, List<SortedRun> written) throws IOException {
    written.forEach(run -> inProgress.remove(SortedRun.range(run.after(), run.upTo())));
    if (view.frozen() != then.frozen()) {
      merged.addAll(written);
      throw new IOException("the content of the tree was replaced while it was being flushed");
    }
    view = new View(new Memtable(), Stream.concat(written.stream(), view.runs().stream()).toList());
    return files();
  }

  private SortedRun write(String range, Entries entries, long expectedFamilies) throws IOException {
    synchronized (this) {
      inProgress.add(range);
    }
    try {
      return SortedRun.write(storage, range, entries, families, expectedFamilies, maxFileBytes);
    } catch (IOException e) {
      synchronized (this) {
        inProgress.remove(range);
      }
      throw e;
    }
  }

  private static Stream<TableFile> files(List<SortedRun> runs) {
    return runs.stream().flatMap(run -> run.files().stream());
  }

  /** The names of all files, the newest first. */
  private List<String> files() {
    return files(view.runs()).map(TableFile::name).toList();
  }

  /**
   * Returns a job that merges the newest runs, if they have grown about as large as the next older
   * one, and a copy fits on the disk. Merges must not overlap.
   */
  public Optional<Writing> merge() {
    List<SortedRun> runs = view.runs();
    int count = 0;
    long size = 0;
    long freeSpace = SpaceLimited.freeSpace(storage, 3 * minFreeBytes); // writes continue meanwhile
    while (count < runs.size() && (count == 0 || runs.get(count).size() <= MAX_SIZE_RATIO * size)) {
      size += runs.get(count).size();
      if (size > freeSpace) {
        break;
      }
      count++;
    }
    List<SortedRun> some = runs.subList(0, count);
    return count < 2 ? Optional.empty() : Optional.of(() -> merge(some));
  }

  /** Merges all runs into one without garbage. On any thread, but not during a merge. */
  public void compact() throws IOException {
    List<SortedRun> runs = view.runs();
    if (!runs.isEmpty()) {
      merge(runs);
    }
  }

  /**
   * Reads all files, and merges them if more than a third of their entries' bytes is garbage. On
   * any thread, but not during a merge.
   *
   * @throws dev.troupe.log.storage.CorruptFileException if a file is damaged
   */
  public void compactIfWorthwhile() throws IOException {
    List<SortedRun> runs = view.runs();
    long total = 0;
    for (TableFile file : files(runs).toList()) {
      TableFile.open(storage, file.name()).close(); // checks the index and the filter on disk
      total += file.entryBytes();
    }
    long live = 0;
    var all = new Merged(runs.stream().map(run -> run.from(new byte[0])).toList());
    for (Entries at = withoutGarbage(all); at.next(); ) {
      live += TableFile.entryBytes(at.key(), at.value());
    }
    if (3 * live < 2 * total && live < SpaceLimited.freeSpace(storage, minFreeBytes)) {
      merge(runs);
    }
  }

  /**
   * Verifies every checksum of a file.
   *
   * @throws dev.troupe.log.storage.CorruptFileException if it is damaged
   */
  public static void verify(Storage storage, String file) throws IOException {
    try (TableFile table = TableFile.open(storage, file)) {
      table.verifyBlocks();
    }
  }

  /** Returns the index of the last log entry that these files, newest first, contain; or 0. */
  public static long lastIndex(List<String> files) {
    return files.isEmpty() ? 0 : SortedRun.upTo(files.getFirst());
  }

  /** Returns the size of the files in use. On any thread. */
  public long bytes() {
    return view.runs().stream().mapToLong(SortedRun::size).sum();
  }

  /** Returns the size of the table files in the folder that are not in use. On any thread. */
  public long obsoleteBytes() throws IOException {
    List<String> used = files();
    return StorageFiles.bytes(storage, it -> it.endsWith(TableFile.SUFFIX) && !used.contains(it));
  }

  private List<String> merge(List<SortedRun> some) throws IOException {
    var all = new Merged(some.stream().map(run -> run.from(new byte[0])).toList());
    boolean toTheOldest = view.runs().getLast() == some.getLast();
    String range = SortedRun.range(some.getLast().after(), some.getFirst().upTo());
    Entries needed = toTheOldest ? withoutGarbage(all) : all;
    long expected = files(some).mapToLong(TableFile::estimatedFamilies).sum();
    var one = write(range, new SpaceLimited(needed, storage, minFreeBytes), expected);
    synchronized (this) {
      inProgress.remove(range);
      var runs = new ArrayList<>(view.runs());
      int at = runs.indexOf(some.getFirst());
      if (at < 0) { // the tree was restored meanwhile
        one.close();
        return files();
      }
      runs.subList(at, at + some.size()).clear();
      runs.add(at, one);
      merged.addAll(some);
      view = new View(view.frozen(), List.copyOf(runs));
    }
    return files();
  }

  /** Deletes the discarded files, which can take seconds. On any thread. */
  public void deleteDiscarded() throws IOException {
    StorageFiles.delete(storage, file -> file.endsWith(DISCARDED));
  }

  /** Renames the table files that are neither in use nor listed, for {@link #deleteDiscarded}. */
  public synchronized void discard(Collection<String> kept) throws IOException {
    for (SortedRun run : merged) {
      if (!copied.contains(run)) {
        run.close();
      }
    }
    merged.retainAll(copied);
    var needed = new ArrayList<>(kept);
    needed.addAll(files());
    for (String file : storage.list()) {
      String table = file.replace(TableFile.UNFINISHED, "");
      if (table.endsWith(TableFile.SUFFIX)
          && !needed.contains(table)
          && !inProgress.contains(SortedRun.range(table))) {
        storage.rename(file, file + DISCARDED);
      }
    }
  }

  @Override
  public synchronized void close() throws IOException {
    for (SortedRun run : Stream.concat(merged.stream(), view.runs().stream()).toList()) {
      run.close();
    }
    merged.clear();
  }
}
