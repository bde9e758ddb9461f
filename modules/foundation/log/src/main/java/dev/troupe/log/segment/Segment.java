package dev.troupe.log.segment;

/**
 * One file of a log.
 *
 * @param base the offset of its first byte in the log
 * @param size its size in bytes
 * @param sealed whether it is closed to further writes
 */
public record Segment(long base, long size, boolean sealed) {

  /** Returns the offset just past its last byte. */
  public long end() {
    return base + size;
  }

  /** Returns the name of its file. */
  public String file() {
    return SegmentFormat.fileName(base);
  }
}
