package dev.troupe.simulation.disk;

import dev.troupe.simulation.kernel.Loop;
import dev.troupe.simulation.network.Latency;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.random.RandomGenerator;
import org.apiguardian.api.API;

/**
 * The disk of a node, and the faults that a test can inject into it. It survives the node's
 * crashes.
 */
public final class SimulatedDisk {

  private final Loop loop;
  private final RandomGenerator latencies;
  private final RandomGenerator damage;
  private final String name;
  private final Runnable powerFailure;
  private final Map<String, SimulatedFolder> folders = new TreeMap<>();
  private DiskSettings settings;
  private boolean failsForces;
  private boolean full;
  private double slowness = 1;
  private long operations;
  private long crashAt = Long.MAX_VALUE;

  /**
   * @param latencies the randomness for latencies
   * @param damage the randomness for what survives a crash
   * @param powerFailure crashes the node
   */
  @API(status = API.Status.INTERNAL)
  public SimulatedDisk(
      Loop loop,
      RandomGenerator latencies,
      RandomGenerator damage,
      String name,
      DiskSettings settings,
      Runnable powerFailure) {
    this.loop = loop;
    this.latencies = latencies;
    this.damage = damage;
    this.name = name;
    this.settings = settings;
    this.powerFailure = powerFailure;
  }

  /** Returns the directory with this name. After a crash it is a different object. */
  public SimulatedFolder folder(String folder) {
    return folders.computeIfAbsent(folder, key -> new SimulatedFolder(this, key));
  }

  /** Changes the speed or size of the disk. */
  public void settings(DiskSettings other) {
    settings = other;
  }

  public DiskSettings settings() {
    return settings;
  }

  /**
   * Multiplies all latencies by a factor; 1 restores the normal speed.
   *
   * @throws IllegalArgumentException if the factor is below 1
   */
  public void slow(double times) {
    if (!(times >= 1)) {
      throw new IllegalArgumentException("the slowdown factor is " + times + ": use 1 or more");
    }
    slowness = times;
    note("slow", times);
  }

  /** Makes the disk report no free space whatever its capacity, or ends that fault. */
  public void full(boolean noRoom) {
    full = noRoom;
    note("full", noRoom);
  }

  /**
   * Makes every fsync fail, or ends that fault. As on Linux, data that a failed fsync did not write
   * counts as clean: later fsyncs skip it, and a power failure loses it.
   */
  public void failForces(boolean fail) {
    failsForces = fail;
    note("fail-forces", fail);
  }

  /** Crashes the node during its n-th write from now; 1 is the next write. */
  public void crashAtWrite(long n) {
    crashAt = operations + n;
    note("crash-at-write", crashAt);
  }

  /** Cancels {@link #crashAtWrite}. */
  public void crashAtNoWrite() {
    crashAt = Long.MAX_VALUE;
    note("crash-at-write", "none");
  }

  /** Undoes all faults except bit rot. */
  public void repair() {
    crashAtNoWrite();
    failForces(false);
    full(false);
    slow(1);
  }

  /**
   * Flips one bit of a file.
   *
   * @throws IOException if the file does not exist
   */
  public void rot(String folder, String file) throws IOException {
    folder(folder).rot(file, damage);
    loop.note("disk", "rot", name + "/" + folder + "/" + file);
  }

  /**
   * Flips one bit in a file chosen at random. Every non-empty file is equally likely, whatever its
   * size, so that small metadata files are hit too.
   *
   * @return false if the disk holds no data
   */
  public boolean rotAnyFile() {
    record Target(String name, SimulatedFile content) {}
    List<Target> targets = new ArrayList<>();
    folders.forEach(
        (key, folder) ->
            folder
                .files()
                .forEach((file, content) -> targets.add(new Target(key + "/" + file, content))));
    targets.removeIf(target -> target.content().size() == 0);
    if (targets.isEmpty()) {
      return false;
    }
    Target target = targets.get(damage.nextInt(targets.size()));
    target.content().rot(loop.nanos(), damage);
    loop.note("disk", "rot", name + "/" + target.name());
    return true;
  }

  /** Returns a copy of all files as they can be read now, whether or not they were fsynced. */
  public DiskImage backup() {
    Map<String, Map<String, byte[]>> copy = new TreeMap<>();
    folders.forEach((key, folder) -> copy.put(key, folder.contents()));
    return new DiskImage(copy);
  }

  /** Replaces all files by those of an image. The node must be down. */
  public void restore(DiskImage image) {
    folders.clear();
    image.folders.forEach((key, contents) -> folder(key).load(contents));
    note("restored", usedBytes());
  }

  /** Returns the total size of all files. */
  public long usedBytes() {
    long used = 0;
    for (SimulatedFolder folder : folders.values()) { // no stream: every append calls this
      used += folder.bytes();
    }
    return used;
  }

  /** Returns the number of writes so far: appends, fsyncs and directory changes. */
  public long operations() {
    return operations;
  }

  /**
   * Called by the node when its process exits or is killed. All writes stay readable, but those
   * that were not fsynced can still be lost in a later power failure.
   */
  public void unmount() {
    crashAt = Long.MAX_VALUE;
    folders.replaceAll((key, folder) -> folder.remounted());
  }

  /** Called by the node when its power fails. Writes that were not fsynced can be lost. */
  public void crash() {
    crashAt = Long.MAX_VALUE;
    folders.replaceAll((key, folder) -> folder.afterCrash(loop.nanos(), damage));
  }

  /** Replaces the disk by an empty one. The node must be down. */
  public void replace() {
    folders.clear();
    note("replaced", 0);
  }

  String describe() {
    return name;
  }

  String describeRoom() {
    return full ? "an injected fault" : settings.capacityBytes() + " bytes";
  }

  long usableBytes() {
    return full ? 0 : Math.max(0, settings.capacityBytes() - usedBytes());
  }

  void onRead() {
    take(settings.read());
  }

  private void note(String what, Object value) {
    loop.note("disk", what, name + " " + value);
  }

  private void take(Latency time) {
    loop.spend((long) (time.nanos(latencies) * slowness));
  }

  /** Returns whether the disk has been made full or small, or its fsyncs fail. */
  @API(status = API.Status.INTERNAL)
  public boolean hasInjectedFault() {
    return full
        || failsForces
        || settings.capacityBytes() < DiskSettings.SOLID_STATE.capacityBytes();
  }

  boolean failsForces() {
    return failsForces;
  }

  RandomGenerator damage() {
    return damage;
  }

  long nanos() {
    return loop.nanos();
  }

  /** Spends the latency of an fsync, and returns when the current step began. */
  long beforeForce(String what) throws IOException {
    take(settings.force());
    if (failsForces) {
      loop.note("disk", "force-failed", what);
      throw new IOException(what + ": fsync failed (an injected fault)");
    }
    if (operations + 1 >= crashAt) {
      powerFailure.run();
      throw new IOException(what + ": the power failed");
    }
    return loop.stepBegan();
  }

  void afterWrite(String what, String file, long size) throws IOException {
    operations++;
    take(settings.write());
    loop.note("disk", what, name + "/" + file + " " + size);
    if (operations >= crashAt) {
      powerFailure.run();
      throw new IOException(name + "/" + file + ": the power failed");
    }
  }
}
