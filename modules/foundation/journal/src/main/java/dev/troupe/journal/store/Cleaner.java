package dev.troupe.journal.store;

import dev.troupe.log.segment.LogReader;
import dev.troupe.log.segment.Segment;
import dev.troupe.log.segment.SegmentedLog;
import dev.troupe.log.storage.Storage;
import dev.troupe.log.wal.CorruptLogException;
import dev.troupe.log.wal.RecordFrame;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;

/**
 * Reclaims disk space: copies the live records of a segment to the end of the log, then deletes the
 * segment (Rosenblum and Ousterhout 1992, sections 3.3 and 3.4). It first plans which segments to
 * reclaim, and then copies at most one per {@link #step()}, so that commits run in between.
 *
 * <p>A segment is deleted only after the copies, and the deletions that made the rest garbage, have
 * been fsynced.
 *
 * <p>An erasure record must outlive every record that it erases, and cannot be moved. It therefore
 * pins its segment until a compaction, which reclaims all segments from oldest to newest.
 */
final class Cleaner {

  private static final int COPY_BATCH_BYTES = 1 << 20;

  /** What a copy takes beyond its payload: the frame, and a write's original position. */
  private static final int COPY_OVERHEAD_BYTES = RecordFrame.HEADER_BYTES + Long.BYTES;

  /** Covers the batch and segment headers that one step writes, with a 1024th of the copies. */
  private static final int STEP_OVERHEAD_BYTES = 256;

  private record Usage(Segment segment, long liveBytes) {

    double liveShare() {
      return (double) liveBytes / segment.size();
    }

    long bytesToCopy() {
      return liveBytes == 0 ? 0 : liveBytes + liveBytes / 1024 + STEP_OVERHEAD_BYTES;
    }
  }

  private final Storage storage;
  private final SegmentedLog log;
  private final Index index;
  private final double liveShare;
  private final Consumer<String> warnings;
  private final TreeSet<Long> damaged = new TreeSet<>();
  private final Deque<Usage> plan = new ArrayDeque<>();
  private boolean isCompacting;
  private Optional<IOException> compactionFailure = Optional.empty();

  Cleaner(
      Storage storage, SegmentedLog log, Index index, double liveShare, Consumer<String> warnings) {
    this.storage = storage;
    this.log = log;
    this.index = index;
    this.liveShare = liveShare;
    this.warnings = warnings;
  }

  /**
   * Plans to reclaim every segment at or below the live share, the emptiest first.
   *
   * @param sealFromBytes the active segment is sealed and included if it has at least this size
   * @return whether erasures pin so much garbage that a compaction is due
   */
  boolean plan(long sealFromBytes) throws IOException {
    List<Usage> all = usage();
    Usage active = all.getLast();
    if (active.segment().size() >= sealFromBytes && isCandidate(active) && !isPinned(active)) {
      log.startSegment();
      all = usage();
    }
    List<Usage> candidates =
        all.stream().filter(it -> it.segment().sealed() && isCandidate(it)).toList();
    plan.clear();
    candidates.stream()
        .filter(it -> !isPinned(it))
        .sorted(Comparator.comparingDouble(Usage::liveShare))
        .forEach(plan::add);
    long pinnedGarbage =
        candidates.stream()
            .filter(this::isPinned)
            .mapToLong(it -> it.segment().size() - it.liveBytes())
            .sum();
    return damaged.isEmpty()
        && pinnedGarbage > all.stream().mapToLong(Usage::liveBytes).sum()
        && fits(all.stream().max(Comparator.comparingLong(Usage::liveBytes)).orElseThrow());
  }

  /** Plans to reclaim all sealed segments. No checkpoint may contain an erased id any more. */
  void planCompaction() {
    plan.clear();
    usage().stream().filter(it -> it.segment().sealed()).forEach(plan::add);
    isCompacting = !plan.isEmpty();
    compactionFailure = Optional.empty();
  }

  boolean hasWork() {
    return !plan.isEmpty();
  }

  boolean isCompacting() {
    return isCompacting;
  }

  /** Returns the reason why the last compaction stopped early, if it did. */
  Optional<IOException> compactionFailure() {
    return compactionFailure;
  }

  /** Stops a running compaction because the disk is full. */
  void abortCompactionForSpace() {
    abortCompaction(
        new IOException(
            "compaction of %s stopped: the disk needs free space for one segment. Free some space and compact again"
                .formatted(storage.describe())));
  }

  private void abortCompaction(IOException reason) {
    if (isCompacting) {
      plan.clear();
      isCompacting = false;
      compactionFailure = Optional.of(reason);
    }
  }

  /**
   * Reclaims planned segments, up to and including the first one that has live records.
   *
   * @return false if that segment's live records do not fit on the disk
   */
  boolean step() throws IOException {
    boolean hasCopied = false;
    while (!plan.isEmpty() && !hasCopied) {
      if (!fits(plan.getFirst())) {
        abortCompactionForSpace();
        return false;
      }
      Usage next = plan.removeFirst();
      hasCopied = next.liveBytes() > 0;
      reclaim(next.segment(), hasCopied ? liveRecords(next.segment()) : List.of());
    }
    isCompacting &= !plan.isEmpty();
    return true;
  }

  private boolean isCandidate(Usage usage) {
    return usage.liveShare() <= liveShare && !damaged.contains(usage.segment().base());
  }

  private boolean isPinned(Usage usage) {
    return index.hasErasureIn(usage.segment());
  }

  private boolean fits(Usage usage) throws IOException {
    return usage.bytesToCopy() <= storage.usableBytes();
  }

  /** Returns the usage of all segments, oldest first. */
  private List<Usage> usage() {
    List<Segment> segments = log.segments();
    TreeMap<Long, long[]> bytes = new TreeMap<>();
    segments.forEach(segment -> bytes.put(segment.base(), new long[1]));
    index.forEachLive(
        record ->
            bytes.floorEntry(record.offset()).getValue()[0] +=
                record.length() + COPY_OVERHEAD_BYTES);
    return segments.stream().map(it -> new Usage(it, bytes.get(it.base())[0])).toList();
  }

  private List<LiveRecord> liveRecords(Segment segment) {
    List<LiveRecord> live = new ArrayList<>();
    index.forEachLive(
        record -> {
          if (record.offset() >= segment.base() && record.offset() < segment.end()) {
            live.add(record);
          }
        });
    live.sort(Comparator.comparingLong(LiveRecord::offset));
    return live;
  }

  private void reclaim(Segment segment, List<LiveRecord> live) throws IOException {
    try (LogReader reader = log.newReader()) {
      for (LiveRecord record : live) {
        ByteBuffer copy = JournalRecord.moved(reader.read(record.offset()), record.offset());
        int length = copy.remaining();
        record.relocation().movedTo(log.append(copy), length);
        if (log.gatheredBytes() >= COPY_BATCH_BYTES) {
          log.commit();
        }
      }
    } catch (CorruptLogException found) {
      // The copies made so far are valid. The segment is kept, so that it can be restored.
      damaged.add(segment.base());
      warnings.accept(found.getMessage() + " Found while cleaning; the segment is kept.");
      abortCompaction(found);
      log.commit();
      return;
    }
    log.commit();
    log.force();
    log.deleteSegment(segment.base());
    index.dropErasuresBefore(log.segments().getFirst().base());
  }
}
