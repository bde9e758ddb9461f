package com.example.soak;

import java.io.File;
import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;

/** The most that any node uses. The heap is measured after a full collection. */
record Usage(long heapBytes, long threads, long diskBytes) {
  private static final Usage NONE = new Usage(0, 0, 0);
  private static final double TOLERANCE = 1.2;

  static Usage measure(Nodes nodes) throws IOException, InterruptedException {
    Usage most = NONE;
    for (int node : Nodes.ALL) {
      String[] own = nodes.request(node, "usage").split(" ", -1);
      long disk = size(Nodes.dataOf(node).toFile());
      most = most.max(new Usage(Long.parseLong(own[0]), Long.parseLong(own[1]), disk));
    }
    return most;
  }

  /** A file that is deleted meanwhile counts as empty. */
  private static long size(File file) {
    File[] children = file.listFiles();
    return children == null ? file.length() : Stream.of(children).mapToLong(Usage::size).sum();
  }

  static Usage peak(List<Usage> samples) {
    return samples.stream().reduce(NONE, Usage::max);
  }

  private Usage max(Usage other) {
    return new Usage(
        Math.max(heapBytes, other.heapBytes),
        Math.max(threads, other.threads),
        Math.max(diskBytes, other.diskBytes));
  }

  /** Returns whether nothing has grown by more than a fifth. */
  boolean isLevelWith(Usage earlier) {
    return heapBytes <= TOLERANCE * (double) earlier.heapBytes
        && threads <= TOLERANCE * (double) earlier.threads
        && diskBytes <= TOLERANCE * (double) earlier.diskBytes;
  }

  @Override
  public String toString() {
    return "%d MiB of heap, %d threads, %d MiB of disk"
        .formatted(heapBytes >> 20, threads, diskBytes >> 20);
  }
}
