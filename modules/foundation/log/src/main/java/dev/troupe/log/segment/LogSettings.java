package dev.troupe.log.segment;

import dev.troupe.log.wal.FsyncPolicy;
import java.time.Duration;
import java.util.Optional;

/**
 * The settings of a log.
 *
 * @param segmentBytes the size at which a segment is full, in bytes; at least 4096. A file can
 *     exceed it by one batch
 * @param segmentAge the age at which a non-empty segment is full too, counted from its creation or
 *     from opening the log; if empty, only the size counts
 * @param fsync when a commit fsyncs
 */
public record LogSettings(long segmentBytes, Optional<Duration> segmentAge, FsyncPolicy fsync) {

  private static final long MIN_SEGMENT_BYTES = 4096;

  public LogSettings {
    if (segmentBytes < MIN_SEGMENT_BYTES) {
      throw new IllegalArgumentException(
          "segment size is %d bytes, and must be at least %d"
              .formatted(segmentBytes, MIN_SEGMENT_BYTES));
    }
    if (segmentAge.isPresent() && !segmentAge.get().isPositive()) {
      throw new IllegalArgumentException(
          "segment age is " + segmentAge.get() + ", and must be more than zero");
    }
  }

  /** Returns segments of 64 MiB without an age limit, and an fsync on every commit. */
  public static LogSettings defaults() {
    return new LogSettings(64L << 20, Optional.empty(), new FsyncPolicy.Always());
  }

  public LogSettings withSegmentBytes(long bytes) {
    return new LogSettings(bytes, segmentAge, fsync);
  }

  /**
   * Returns settings that also start a new segment after this time. Without that, a log with few
   * writes may never fill a segment, and could then delete nothing.
   */
  public LogSettings withSegmentAge(Duration age) {
    return new LogSettings(segmentBytes, Optional.of(age), fsync);
  }

  public LogSettings withFsync(FsyncPolicy policy) {
    return new LogSettings(segmentBytes, segmentAge, policy);
  }
}
