package dev.troupe.simulation.fault;

import com.typesafe.config.Config;
import dev.troupe.simulation.disk.DiskImage;
import java.time.Duration;
import org.apiguardian.api.API;

/** A fault of one node, whether a script lists it or a nemesis chooses it. */
@API(status = API.Status.INTERNAL)
public sealed interface FaultAction
    permits ProcessFault,
        DiskCondition,
        DiskChange,
        UserCodeFault,
        FaultAction.ClockJump,
        FaultAction.ClockDrift,
        FaultAction.Reconfigure,
        FaultAction.TornWrite,
        FaultAction.RestoreDisk,
        FaultAction.SlowDisk,
        FaultAction.SlowCpu {

  /**
   * Steps the wall clock. The offset survives restarts.
   *
   * @param by the step; negative to go back
   */
  record ClockJump(Duration by) implements FaultAction {}

  /**
   * Changes the rate of the wall clock and the monotonic clock. The rate survives restarts. Healing
   * restores the normal rate, but keeps the accumulated offset.
   *
   * @param rate seconds on these clocks per real second
   */
  record ClockDrift(double rate) implements FaultAction {}

  /** Overrides settings of the node, from its next start on. */
  record Reconfigure(Config settings) implements FaultAction {}

  /** Cuts the power during the node's nth disk write from now. Only in the simulation. */
  record TornWrite(int nth) implements FaultAction {}

  /** Replaces all files of a node that is down. Only in the simulation. */
  record RestoreDisk(DiskImage image) implements FaultAction {}

  /** Multiplies all latencies of the disk. Only in the simulation. */
  record SlowDisk(double factor) implements FaultAction {}

  /** Makes each step of the node take this time. Only in the simulation. */
  record SlowCpu(Duration perStep) implements FaultAction {}
}
