package dev.troupe.log.segment;

import dev.troupe.log.storage.Storage;
import dev.troupe.log.storage.StorageLock;
import dev.troupe.log.wal.BatchBuffer;
import dev.troupe.log.wal.BatchHeader.Kind;
import dev.troupe.log.wal.BatchScanner;
import dev.troupe.log.wal.BatchScanner.Damaged;
import dev.troupe.log.wal.CorruptLogException;
import dev.troupe.log.wal.FileWindow;
import dev.troupe.log.wal.FsyncPolicy;
import dev.troupe.log.wal.PoisonedLogException;
import dev.troupe.log.wal.RecordVisitor;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentNavigableMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * A write-ahead log in segments. A record's address is its byte offset in the whole log and never
 * changes.
 *
 * <pre>{@code
 * try (SegmentedLog log = SegmentedLog.open(FileStorage.open(folder), LogSettings.defaults(), System::nanoTime)) {
 *   long address = log.append(payload);
 *   log.commit(); // now it is on disk
 * }
 * }</pre>
 *
 * <p>Not thread-safe, except that {@link #newReader()}, {@link #segments()}, {@link #end()} and
 * {@link #durable()} may be called from any thread.
 *
 * <p>After a failed write or fsync, every method throws {@link PoisonedLogException}; nothing is
 * retried (Rebello et al., 2020).
 */
public final class SegmentedLog implements Closeable {

  /** The active segment, and the offset up to which everything is committed. */
  private record Tip(long base, long end) {}

  private final Storage storage;
  private final LogSettings settings;
  private final LongSupplier nanoClock;
  private final Consumer<PoisonedLogException> onPoisoned;
  private final StorageLock lock;
  private final ConcurrentNavigableMap<Long, Segment> sealed = new ConcurrentSkipListMap<>();
  private final BatchBuffer batch = new BatchBuffer();

  private SegmentWriter tail;
  private long forcedAtNanos;
  private volatile boolean closed;
  private volatile Tip tip;
  private volatile long durable;
  private volatile PoisonedLogException poison;

  private SegmentedLog(
      Storage storage,
      LogSettings settings,
      LongSupplier nanoClock,
      Consumer<PoisonedLogException> onPoisoned,
      StorageLock lock) {
    this.storage = storage;
    this.settings = settings;
    this.nanoClock = nanoClock;
    this.onPoisoned = onPoisoned;
    this.lock = lock;
  }

  /** Opens the log in this folder, without a known durable offset or a failure callback. */
  public static SegmentedLog open(Storage storage, LogSettings settings, LongSupplier nanoClock)
      throws IOException {
    return open(storage, settings, nanoClock, 0, poison -> {});
  }

  /**
   * Opens the log in this folder, or creates one. Checks the last segment and truncates a torn
   * tail.
   *
   * @param storage the folder; locked until the log is closed
   * @param nanoClock a monotonic clock in nanoseconds, for ages and intervals
   * @param knownDurable an earlier value of {@link #durable()} that the caller has stored durably,
   *     or 0
   * @param onPoisoned called once, when a write or fsync fails; a node should exit here
   * @throws CorruptLogException if durable data is corrupt
   * @throws dev.troupe.log.storage.StorageLockedException if the folder is in use
   */
  public static SegmentedLog open(
      Storage storage,
      LogSettings settings,
      LongSupplier nanoClock,
      long knownDurable,
      Consumer<PoisonedLogException> onPoisoned)
      throws IOException {
    StorageLock lock = storage.lock();
    try {
      SegmentedLog log = new SegmentedLog(storage, settings, nanoClock, onPoisoned, lock);
      log.recover(knownDurable);
      return log;
    } catch (IOException | RuntimeException failure) {
      lock.close();
      throw failure;
    }
  }

  private void recover(long knownDurable) throws IOException {
    List<Long> bases = SegmentFormat.bases(storage);
    forcedAtNanos = nanoClock.getAsLong();
    if (bases.isEmpty() && knownDurable > 0) {
      throw SegmentFormat.corrupt(
          storage, 0, 0, "there is no segment, but offset %d was durable".formatted(knownDurable));
    }
    if (bases.isEmpty()) {
      tail = SegmentWriter.create(storage, 0, forcedAtNanos);
    } else {
      long previousEnd = 0;
      for (long base : bases) {
        Segment segment = new Segment(base, storage.size(SegmentFormat.fileName(base)), true);
        if (base < previousEnd) {
          throw SegmentFormat.corrupt(
              storage, base, 0, "it overlaps the segment before it, which ends at " + previousEnd);
        }
        previousEnd = segment.end();
        sealed.put(base, segment);
      }
      long last = sealed.pollLastEntry().getKey();
      TailRecovery recovery = new TailRecovery(storage, last, knownDurable);
      tail = SegmentWriter.resume(storage, recovery.recover(), forcedAtNanos);
    }
    durable = tail.end();
    tip = new Tip(tail.base(), tail.end());
  }

  /**
   * Adds a record to the batch that the next {@link #commit()} writes. It cannot be read before
   * that.
   *
   * @return the record's address
   * @throws IllegalArgumentException if the batch would get too large; the batch is unchanged
   */
  public long append(ByteBuffer payload) throws IOException {
    checkUsable();
    if (batch.isEmpty()) {
      if (tail.isFull(settings, nanoClock.getAsLong())) {
        guarded(() -> roll(0));
      }
      batch.start(tail.end());
    }
    return batch.append(payload);
  }

  /**
   * Seals the active segment and starts a new one, so that the old one can be deleted.
   *
   * @throws IllegalStateException if records are appended but not committed
   */
  public void startSegment() throws IOException {
    startSegmentAt(0);
  }

  /** Like {@link #startSegment()}, but all later addresses are at least {@code minBase}. */
  public void startSegmentAt(long minBase) throws IOException {
    checkUsable();
    if (!batch.isEmpty()) {
      throw new IllegalStateException(
          "cannot start a segment in %s with uncommitted records: commit first"
              .formatted(storage.describe()));
    }
    guarded(() -> roll(minBase));
  }

  /** Returns the number of bytes buffered for the next commit. */
  public int gatheredBytes() {
    return batch.bytes();
  }

  /**
   * Writes the buffered batch atomically, if there is one, and fsyncs as the policy demands.
   *
   * @return {@link #durable()}, which equals {@link #end()} under {@code always}
   */
  public long commit() throws IOException {
    checkUsable();
    guarded(
        () -> {
          if (!batch.isEmpty()) {
            tail.append(batch.finish(durable));
          }
          if (isForceDue()) {
            forceTail();
          }
        });
    batch.start(tail.end());
    tip = new Tip(tail.base(), tail.end());
    return durable;
  }

  /** Fsyncs everything committed, regardless of the policy. */
  public void force() throws IOException {
    checkUsable();
    guarded(this::forceTail);
  }

  /** Returns the offset just past the last commit. */
  public long end() {
    return tip.end();
  }

  /** Returns the offset below which everything is known to be durable. */
  public long durable() {
    return durable;
  }

  /** Returns whether a write or fsync has failed, so that the log can only be closed. */
  public boolean isPoisoned() {
    return poison != null;
  }

  /** Returns all segments, oldest first. The last one is the active segment. */
  public List<Segment> segments() {
    // The tip is read first: a roll publishes it after all earlier segments.
    Tip now = tip;
    List<Segment> all = new ArrayList<>(sealed.headMap(now.base()).values());
    all.add(new Segment(now.base(), now.end() - now.base(), false));
    return all;
  }

  /**
   * Verifies and visits all committed records from an offset on, in order.
   *
   * @param from 0, the base of a segment, or an earlier value of {@link #end()}
   * @throws CorruptLogException at the first corruption
   */
  public void scan(long from, RecordVisitor visitor) throws IOException {
    checkUsable();
    for (Segment segment : segments()) {
      if (segment.base() >= from || segment.end() > from) {
        scan(segment, Math.max(from - segment.base(), SegmentFormat.HEADER_BYTES), visitor);
      }
    }
  }

  /** All records of the segment are committed, so any damage is corruption. */
  private void scan(Segment segment, long position, RecordVisitor visitor) throws IOException {
    long base = segment.base();
    try (FileWindow file = SegmentFormat.open(storage, base, segment.size())) {
      SegmentFormat.checkHeader(storage, file, base, segment.size());
      var intact = new BatchScanner(file, base, segment.size()).scan(position, visitor);
      if (intact.damage().orElse(null) instanceof Damaged(long at, String reason)) {
        throw SegmentFormat.corrupt(storage, base, at, reason);
      }
      if (segment.sealed() && intact.last() != Kind.SEAL) {
        throw SegmentFormat.corrupt(storage, base, intact.end(), SegmentFormat.UNSEALED);
      }
    }
  }

  /** Returns a reader of single records, which another thread may use. */
  public LogReader newReader() {
    return new LogReader(this, storage);
  }

  /**
   * Deletes a segment durably. The caller must ensure that its records are no longer needed, for
   * example because they are below the low-water mark.
   *
   * @throws IllegalArgumentException if there is no such segment, or it is the active one
   */
  public void deleteSegment(long base) throws IOException {
    checkUsable();
    if (!sealed.containsKey(base)) {
      throw new IllegalArgumentException(
          "segment %d cannot be deleted from the log in %s: it is %s"
              .formatted(
                  base,
                  storage.describe(),
                  base == tail.base() ? "the one being written" : "not there"));
    }
    sealed.remove(base);
    guarded(
        () -> {
          storage.delete(SegmentFormat.fileName(base));
          storage.forceFolder();
        });
  }

  /**
   * Fsyncs everything committed, marks it as durable, and unlocks the folder. Uncommitted records
   * are dropped. A poisoned log only unlocks the folder.
   *
   * @throws PoisonedLogException if the fsync fails, so that not everything is known to be durable
   */
  @Override
  public void close() throws IOException {
    if (closed) {
      return;
    }
    closed = true;
    try (StorageLock held = lock;
        SegmentWriter last = tail) {
      if (poison == null) {
        guarded(() -> last.end(Kind.MARK));
        durable = last.end();
      }
    }
  }

  /** Returns the committed part of the segment that holds this offset. */
  Optional<Segment> find(long offset) {
    Tip now = tip;
    if (offset >= now.base()) {
      return offset < now.end()
          ? Optional.of(new Segment(now.base(), now.end() - now.base(), false))
          : Optional.empty();
    }
    Map.Entry<Long, Segment> entry = sealed.floorEntry(offset);
    return entry != null && offset < entry.getValue().end()
        ? Optional.of(entry.getValue())
        : Optional.empty();
  }

  void checkUsable() throws PoisonedLogException {
    PoisonedLogException failure = poison;
    if (failure != null) {
      throw failure;
    }
    if (closed) {
      throw new IllegalStateException("the log in " + storage.describe() + " is closed");
    }
  }

  private boolean isForceDue() {
    return switch (settings.fsync()) {
      case FsyncPolicy.Always always -> true;
      case FsyncPolicy.Interval(Duration every) ->
          nanoClock.getAsLong() - forcedAtNanos >= every.toNanos();
      case FsyncPolicy.Never never -> false;
    };
  }

  private void forceTail() throws IOException {
    tail.force();
    forcedAtNanos = nanoClock.getAsLong();
    durable = tail.end();
  }

  private void roll(long minBase) throws IOException {
    tail.end(Kind.SEAL);
    durable = tail.end();
    SegmentWriter next =
        SegmentWriter.create(storage, Math.max(minBase, tail.end()), nanoClock.getAsLong());
    sealed.put(tail.base(), new Segment(tail.base(), tail.end() - tail.base(), true));
    tip = new Tip(next.base(), next.end());
    durable = next.end();
    tail.close();
    tail = next;
  }

  private interface DiskAction {
    void run() throws IOException;
  }

  private void guarded(DiskAction action) throws PoisonedLogException {
    try {
      action.run();
    } catch (IOException | RuntimeException failure) {
      poison = new PoisonedLogException(storage.describe(), failure);
      onPoisoned.accept(poison);
      throw poison;
    }
  }
}
