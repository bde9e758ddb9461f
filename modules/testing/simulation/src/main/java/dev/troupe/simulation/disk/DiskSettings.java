package dev.troupe.simulation.disk;

import dev.troupe.simulation.network.Latency;
import java.time.Duration;

/**
 * The speed and size of a disk.
 *
 * @param write the latency of a buffered write
 * @param force the latency of an fsync
 * @param read the latency of a read
 * @param capacityBytes the size of the disk
 */
public record DiskSettings(Latency write, Latency force, Latency read, long capacityBytes) {

  /** An SSD of 1 GiB. An fsync takes at least 0.2 ms, and 1 ms on average. */
  public static final DiskSettings SOLID_STATE =
      new DiskSettings(
          Latency.fixed(Duration.ofNanos(2_000)),
          Latency.exponential(Duration.ofNanos(200_000), Duration.ofMillis(1)),
          Latency.fixed(Duration.ofNanos(20_000)),
          1L << 30);

  /** A disk of 1 GiB without latency. */
  public static final DiskSettings INSTANT =
      new DiskSettings(
          Latency.fixed(Duration.ZERO),
          Latency.fixed(Duration.ZERO),
          Latency.fixed(Duration.ZERO),
          1L << 30);

  public DiskSettings withForce(Latency latency) {
    return new DiskSettings(write, latency, read, capacityBytes);
  }

  public DiskSettings withCapacity(long bytes) {
    return new DiskSettings(write, force, read, bytes);
  }
}
