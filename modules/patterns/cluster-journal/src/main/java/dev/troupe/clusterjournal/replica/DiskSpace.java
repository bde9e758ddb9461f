package dev.troupe.clusterjournal.replica;

import dev.troupe.clusterjournal.state.GroupFiles;
import dev.troupe.core.actor.OwnThreads;
import dev.troupe.log.storage.Storage;
import dev.troupe.log.storage.StorageFiles;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apiguardian.api.API;

/**
 * Measures this node's disk. Only a compaction frees the space of deleted data, and it writes a
 * second copy of a group first. The status therefore warns while that copy still fits. Thread-safe.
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
      folders.system().dispatchers().lookup(OwnThreads.FILES).execute(this::update);
    }
  }

  private void update() {
    try {
      Usage usage = measure();
      needsSpace = usage.free() < reserve + reserve / 2;
      if (isFull != usage.free() < reserve) {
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

  Optional<String> problem(Usage usage) {
    long spare = usage.free() + usage.superseded() - usage.largest() - reserve;
    boolean isLow = usage.free() < 2 * reserve || spare < reserve + usage.largest() / 4;
    if (!isLow || reserve == 0 || usage.replicas().isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(
        "the disk is %s: %d bytes are free, writes need %d (troupe.cluster-journal.reserve), and a compaction up to %d more. %s"
            .formatted(
                usage.free() < reserve ? "nearly full" : "filling up",
                usage.free(),
                reserve,
                usage.largest(),
                spare < 0
                    ? "Enlarge the disk: deletions free space only if a copy of the remaining data fits"
                    : "Enlarge the disk, or delete data while a compaction still fits"));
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
    long used = StorageFiles.bytes(logs, any -> true);
    long free = logs.usableBytes();
    long superseded = 0;
    long largest = 0;
    for (var it : replicas.entrySet()) {
      GroupFiles files = it.getValue().files();
      long bytes = StorageFiles.bytes(it.getValue().folder(), any -> true);
      sizes.put(it.getKey(), bytes + files.unflushedBytes());
      used += bytes;
      free = Math.min(free, it.getValue().folder().usableBytes());
      superseded += Math.max(0, bytes - files.bytes());
      largest = Math.max(largest, files.bytes());
    }
    return new Usage(sizes, used, free, superseded, largest);
  }
}
