package com.example.soak;

import java.io.File;
import java.io.IOException;
import java.util.List;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/**
 * The most that any node uses. The heap is measured after a full collection.
 *
 * @param peakThreads since the previous measurement. Each open call has a thread, so a single count
 *     would see a wave of calls only by chance
 */
record Usage(long heapBytes, long threads, long peakThreads, long diskBytes) {
  private static final Usage NONE = new Usage(0, 0, 0, 0);
  private static final double TOLERANCE = 1.2;

  static Usage measure(Nodes nodes) throws IOException, InterruptedException {
    Usage most = NONE;
    for (int node : Nodes.ALL) {
      long[] own =
          Stream.of(nodes.request(node, "usage").split(" ", -1))
              .mapToLong(Long::parseLong)
              .toArray();
      long disk = size(Nodes.dataOf(node).toFile());
      most = most.max(new Usage(own[0], own[1], own[2], disk));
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
        Math.max(peakThreads, other.peakThreads),
        Math.max(diskBytes, other.diskBytes));
  }

  /** Returns whether no peak has grown by more than a fifth. */
  boolean isLevelWith(Usage earlier) {
    return heapBytes <= TOLERANCE * (double) earlier.heapBytes
        && peakThreads <= TOLERANCE * (double) earlier.peakThreads
        && diskBytes <= TOLERANCE * (double) earlier.diskBytes;
  }

  /** Returns whether the median of the heap or of the threads has grown by more than a fifth. */
  static boolean hasGrown(List<Usage> earlier, List<Usage> later) {
    return Stream.<ToLongFunction<Usage>>of(Usage::heapBytes, Usage::threads)
        .anyMatch(it -> median(later, it) > TOLERANCE * (double) median(earlier, it));
  }

  private static long median(List<Usage> samples, ToLongFunction<Usage> quantity) {
    return samples.stream().mapToLong(quantity).sorted().toArray()[samples.size() / 2];
  }

  @Override
  public String toString() {
    return "%d MiB of heap, %d threads (up to %d), %d MiB of disk"
        .formatted(heapBytes >> 20, threads, peakThreads, diskBytes >> 20);
  }
}
