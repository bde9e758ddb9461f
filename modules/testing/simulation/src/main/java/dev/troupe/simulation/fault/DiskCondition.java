package dev.troupe.simulation.fault;

import java.time.Duration;
import org.apiguardian.api.API;

/**
 * The condition of a node's disk.
 *
 * @param full no byte can be appended
 * @param failing every fsync fails
 * @param latency the time added to each fsync
 */
@API(status = API.Status.INTERNAL)
public record DiskCondition(boolean full, boolean failing, Duration latency)
    implements FaultAction {

  /** A healthy disk. */
  public static final DiskCondition HEALTHY = new DiskCondition(false, false, Duration.ZERO);

  public static final DiskCondition FULL = new DiskCondition(true, false, Duration.ZERO);
  public static final DiskCondition FAILING = new DiskCondition(false, true, Duration.ZERO);

  /** Returns a disk that adds this latency to each fsync. */
  public static DiskCondition slow(Duration latency) {
    return new DiskCondition(false, false, latency);
  }

  /** Returns the details of the trace event {@code disk}, as alternating names and values. */
  public Object[] details() {
    return new Object[] {
      "full", full, "failing", failing, "latency-ms", latency.toMillis(),
    };
  }

  /** Returns the condition that has the faults of both. */
  public DiskCondition and(DiskCondition other) {
    return new DiskCondition(
        full || other.full,
        failing || other.failing,
        latency.compareTo(other.latency) > 0 ? latency : other.latency);
  }
}
