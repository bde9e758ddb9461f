package dev.troupe.journal.store;

import dev.troupe.log.segment.LogSettings;

/**
 * The settings of the storage engine.
 *
 * @param log the settings of the log
 * @param checkpointBytes the bytes logged between two checkpoints; the effective value is at least
 *     four times the size of the last checkpoint
 * @param liveShare a sealed segment with at most this fraction of live data is cleaned; from 0 to
 *     below 1
 * @param latestOnly whether a write replaces the earlier ones of its id and must follow them
 *     without a gap, as for durable states
 * @param reserveBytes disk space that events may not use, kept for deletions, checkpoints and
 *     cleaning
 * @param consumerLag a consumer that falls this many bytes behind is cut off
 */
public record StoreSettings(
    LogSettings log,
    long checkpointBytes,
    double liveShare,
    boolean latestOnly,
    long reserveBytes,
    long consumerLag) {

  public StoreSettings {
    if (checkpointBytes < 1) {
      throw new IllegalArgumentException(
          "checkpoint interval is %d bytes, and must be at least 1".formatted(checkpointBytes));
    }
    if (!(liveShare >= 0 && liveShare < 1)) {
      throw new IllegalArgumentException(
          "the cleaner threshold (a segment's share of live data) is %s, and must be at least 0 and below 1"
              .formatted(liveShare));
    }
  }

  /** Creates settings for a journal, without a reserve or a limit on consumer lag. */
  public StoreSettings(LogSettings log, long checkpointBytes, double liveShare) {
    this(log, checkpointBytes, liveShare, false, 0, Long.MAX_VALUE);
  }

  /** Returns a copy that keeps only the latest write of each id. */
  public StoreSettings forStates() {
    return new StoreSettings(log, checkpointBytes, liveShare, true, reserveBytes, consumerLag);
  }

  /** Returns a copy with this reserve, in bytes. */
  public StoreSettings withReserve(long bytes) {
    return new StoreSettings(log, checkpointBytes, liveShare, latestOnly, bytes, consumerLag);
  }

  /** Returns a copy with this maximum consumer lag, in bytes. */
  public StoreSettings withConsumerLag(long bytes) {
    return new StoreSettings(log, checkpointBytes, liveShare, latestOnly, reserveBytes, bytes);
  }

  /**
   * The log's defaults, a checkpoint every 16 MiB, cleaning at 50 %, a reserve of 32 MiB, and 1 GiB
   * of lag.
   */
  public static StoreSettings defaults() {
    return new StoreSettings(LogSettings.defaults(), 16L << 20, 0.5)
        .withReserve(32L << 20)
        .withConsumerLag(1L << 30);
  }
}
