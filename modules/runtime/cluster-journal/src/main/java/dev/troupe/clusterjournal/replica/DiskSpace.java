package dev.troupe.clusterjournal.replica;

import dev.troupe.clusterjournal.state.GroupFiles;
import dev.troupe.log.storage.Storage;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.pekko.actor.typed.DispatcherSelector;
import org.apiguardian.api.API;

/**
 * Measures this node's disk. Only a compaction frees the space of deleted data, and it writes a
 * second copy of a group first. The disk therefore counts as full while that copy still fits.
 * Thread-safe.
 */
@API(status = API.Status.INTERNAL)
public final class DiskSpace {

  /**
   * @param replicas the size of each group's folder, plus its data that is not flushed yet
   * @param superseded the bytes that become free when the merges in progress have ended
   * @param largest the size of the files that the largest group uses
   */
  record Usage(
      SortedMap<Integer, Long> replicas, long used, long free, long superseded, long largest) {
    static final Usage NONE = new Usage(new TreeMap<>(), 0, 0, 0, 0);
  }

  private record Replica(Storage folder, GroupFiles files) {}

  private final GroupFolders folders;
  private final long reserve;
  private final Map<Integer, Replica> replicas = new ConcurrentSkipListMap<>();
  private final AtomicBoolean isMeasuring = new AtomicBoolean();
  private volatile boolean isFull;
  private volatile boolean needsSpace;

  /** Null until the first measurement. */
  private volatile Storage logs;

  DiskSpace(GroupFolders folders) {
    this.folders = folders;
    this.reserve = folders.settings().reserve();
  }

  /** Called whenever a member starts. */
  public void add(int group, Storage folder, GroupFiles files) {
    files.keepFree(reserve / 2);
    replicas.put(group, new Replica(folder, files));
  }

  /** Returns whether the disk was nearly full at the last measurement. */
  public boolean isFull() {
    return isFull;
  }

  /** Returns whether to reclaim garbage at once. A checkpoint alone can end {@link #isFull}. */
  public boolean needsSpace() {
    return needsSpace;
  }

  void measureSoon() {
    if (!replicas.isEmpty() && isMeasuring.compareAndSet(false, true)) {
      folders.system().dispatchers().lookup(DispatcherSelector.blocking()).execute(this::update);
    }
  }

  private void update() {
    try {
      Usage usage = measure();
      needsSpace = usage.free() < needed(usage, 1) + reserve / 2;
      if (isFull != usage.free() < needed(usage, 1)) {
        isFull = !isFull;
        folders
            .system()
            .log()
            .warn(
                "The journal's disk is {} nearly full: {} bytes are free",
                isFull ? "now" : "no longer",
                usage.free());
      }
    } catch (IOException e) {
      // The status measures too, and reports the failure.
    } finally {
      isMeasuring.set(false);
    }
  }

  private long needed(Usage usage, int copies) {
    return reserve == 0 || usage.replicas().isEmpty()
        ? 0
        : copies * reserve + Math.max(0, copies * usage.largest() - usage.superseded());
  }

  Optional<String> problem(Usage usage) {
    return usage.free() >= needed(usage, 2)
        ? Optional.empty()
        : Optional.of(
            "the disk is %s: %d bytes are free, and writes need %d, for troupe.cluster-journal.reserve and a compaction. Delete data, or enlarge the disk"
                .formatted(
                    usage.free() < needed(usage, 1) ? "nearly full" : "filling up",
                    usage.free(),
                    needed(usage, 1)));
  }

  /** Blocks on file I/O. */
  Usage measure() throws IOException {
    if (replicas.isEmpty()) {
      return Usage.NONE;
    }
    if (logs == null) {
      logs = folders.raftLogs();
    }
    var sizes = new TreeMap<Integer, Long>();
    long used = bytes(logs);
    long free = logs.usableBytes();
    long superseded = 0;
    long largest = 0;
    for (var it : replicas.entrySet()) {
      GroupFiles files = it.getValue().files();
      long bytes = bytes(it.getValue().folder());
      sizes.put(it.getKey(), bytes + files.unflushedBytes());
      used += bytes;
      free = Math.min(free, it.getValue().folder().usableBytes());
      superseded += Math.max(0, bytes - files.bytes());
      largest = Math.max(largest, files.bytes());
    }
    return new Usage(sizes, used, free, superseded, largest);
  }

  private static long bytes(Storage folder) throws IOException {
    long bytes = 0;
    for (String file : folder.list()) {
      try {
        bytes += folder.size(file);
      } catch (NoSuchFileException deleted) {
        // A compaction has removed it since the listing.
      }
    }
    return bytes;
  }
}
