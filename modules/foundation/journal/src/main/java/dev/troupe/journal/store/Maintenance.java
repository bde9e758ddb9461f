package dev.troupe.journal.store;

import dev.troupe.journal.store.Checkpoints.Checkpoint;
import dev.troupe.log.segment.SegmentedLog;
import dev.troupe.log.storage.Storage;
import java.io.IOException;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Decides when a store writes a checkpoint, drops the deleted events that consumers have seen, and
 * cleans.
 *
 * <p>Checkpoints follow the amount written. Cleaning follows the amount of garbage. Planning it
 * takes a pass over the index, so it waits for half a segment of new garbage, or for as much as the
 * size of the index. On a full disk any amount is enough.
 */
final class Maintenance {

  private final Storage storage;
  private final StoreSettings settings;
  private final SegmentedLog log;
  private final Index index;
  private final Checkpoints checkpoints;
  private final Consumers consumers;
  private final Cleaner cleaner;
  private final Consumer<String> warnings;

  private long checkpointOffset;
  private long checkpointBytes;
  private boolean indexIsNewer;

  /** The consumers' mark when deleted events were last dropped. */
  private long droppedAtMark;

  /** The value of {@link Index#garbageBytes()} at the last plan; negative before the first. */
  private long garbageAtPlan = -1;

  private boolean wasFullAtPlan;
  private boolean lastWriteWasRejected;

  /** Set while files are written, so that closing does not retry what the disk has refused. */
  private boolean failed;

  Maintenance(
      Storage storage,
      StoreSettings settings,
      SegmentedLog log,
      Checkpoints checkpoints,
      Checkpoint last,
      Consumers consumers,
      Consumer<String> warnings) {
    this.storage = storage;
    this.settings = settings;
    this.log = log;
    this.index = last.index();
    this.checkpoints = checkpoints;
    this.consumers = consumers;
    this.warnings = warnings;
    this.cleaner = new Cleaner(storage, log, index, settings.liveShare(), warnings);
    this.checkpointOffset = last.offset();
    this.checkpointBytes = last.bytes();
    this.droppedAtMark = consumers.mark();
  }

  /** Notes that the index has changed since the last checkpoint. */
  void indexChanged() {
    indexIsNewer = true;
  }

  /** Returns whether events of this size fit on the disk without using the reserve. */
  boolean admits(long bytes) throws IOException {
    lastWriteWasRejected = !hasMoreThan(settings.reserveBytes() + bytes);
    return !lastWriteWasRejected;
  }

  boolean hasSpace() throws IOException {
    return hasMoreThan(settings.reserveBytes());
  }

  boolean hasReserve() throws IOException {
    return hasMoreThan(settings.reserveBytes() / 4);
  }

  private boolean hasMoreThan(long bytes) throws IOException {
    return settings.reserveBytes() == 0 || storage.usableBytes() - log.gatheredBytes() > bytes;
  }

  /** Passes the consumers' positions on to the index. */
  void updateMark() {
    consumers.advanceCaughtUp(index.lastEventPosition(), log.end() - 1);
    index.keepAfter(consumers.mark());
  }

  /** Does the work that is due, and returns whether more is. */
  boolean run() throws IOException {
    boolean isCheckpointDue =
        log.end() - checkpointOffset >= Math.max(settings.checkpointBytes(), 4 * checkpointBytes);
    boolean hasChanged = index.garbageBytes() != garbageAtPlan || consumers.mark() != droppedAtMark;
    if (!isCheckpointDue && !hasChanged && !lastWriteWasRejected && !cleaner.hasWork()) {
      return false;
    }
    if (!hasReserve()) {
      cleaner.abortCompactionForSpace();
      return false;
    }
    failed = true;
    boolean isFull = lastWriteWasRejected || !hasSpace();
    long threshold = isFull ? 1 : Math.max(settings.log().segmentBytes() / 2, checkpointBytes);
    droppedAtMark = Math.min(droppedAtMark, consumers.mark());
    if (isCheckpointDue || consumers.mark() - droppedAtMark >= threshold) {
      dropSeenEvents();
    }
    if (isCheckpointDue) {
      checkpoint();
    }
    boolean isPlanDue =
        isCheckpointDue
            || garbageAtPlan < 0
            || index.garbageBytes() - garbageAtPlan >= threshold
            || isFull && !wasFullAtPlan;
    if (isPlanDue && !cleaner.isCompacting()) {
      plan(isFull);
    }
    boolean hasMore = cleaner.hasWork() && clean() && cleaner.hasWork();
    failed = false;
    return hasMore;
  }

  private void dropSeenEvents() throws IOException {
    consumers.cutOff(log.end() - settings.consumerLag(), warnings);
    updateMark();
    consumers.save();
    index.dropDead();
    droppedAtMark = consumers.mark();
  }

  private void plan(boolean isFull) throws IOException {
    garbageAtPlan = index.garbageBytes();
    wasFullAtPlan = isFull;
    // A full disk may hold less than one segment, so the active one must be reclaimable too.
    long sealFromBytes = isFull ? settings.reserveBytes() / 4 : Long.MAX_VALUE;
    if (cleaner.plan(sealFromBytes)) {
      planCompaction();
    }
  }

  private boolean clean() throws IOException {
    consumers.save(); // or the next start would look for events that they have released
    long end = log.end();
    boolean hasProgressed = cleaner.step();
    if (log.end() > end) {
      indexIsNewer = true;
      consumers.excuse(log.end() - end);
      updateMark();
    }
    return hasProgressed;
  }

  /** Starts a compaction, which {@link #run()} continues. */
  void startCompaction() throws IOException {
    failed = true;
    dropSeenEvents();
    planCompaction();
    failed = false;
  }

  private void planCompaction() throws IOException {
    log.startSegment();
    boolean isSaved = checkpoint();
    if (isSaved) {
      checkpoints.deleteAllButNewest(); // they contain erased ids
    }
    cleaner.planCompaction();
    if (!isSaved) {
      cleaner.abortCompactionForSpace();
    }
  }

  boolean isCompacting() {
    return cleaner.isCompacting();
  }

  Optional<IOException> compactionFailure() {
    return cleaner.compactionFailure();
  }

  /** Writes a last checkpoint if that is safe, so that the next start need not scan the log. */
  void close() throws IOException {
    boolean usable = !failed && !log.isPoisoned();
    if (usable && log.gatheredBytes() == 0 && indexIsNewer && hasReserve()) {
      checkpoint();
    }
  }

  /**
   * Fsyncs the log first, so that a log that ends before a checkpoint is known to be damaged.
   *
   * @return false if it did not fit on the disk; it is then tried again after the usual interval
   */
  private boolean checkpoint() throws IOException {
    log.force();
    index.tidy();
    Checkpoints.Encoded encoded = Checkpoints.encode(index);
    checkpointOffset = log.end();
    checkpointBytes = encoded.bytes();
    if (!hasMoreThan(encoded.bytes() + settings.reserveBytes() / 4)) {
      return false;
    }
    checkpoints.save(log.end(), encoded);
    indexIsNewer = false;
    return true;
  }
}
