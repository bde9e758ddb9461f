package dev.troupe.reports.lanes;

import dev.troupe.harness.recording.AppliedFault;
import dev.troupe.harness.recording.Recording;
import dev.troupe.simulation.chart.Axis;
import dev.troupe.simulation.chart.FaultBands;
import dev.troupe.simulation.chart.FaultBands.Band;
import dev.troupe.simulation.chart.LaneChart;
import dev.troupe.simulation.chart.Svg;
import java.util.LinkedHashSet;
import java.util.List;

/** The lane chart of a scenario's run: its nodes, followed by the replicated resources. */
public final class RunChart {
  private RunChart() {}

  /**
   * @param peak the number of writes in the fullest bin, so that several charts share one scale
   */
  public static Svg draw(Recording recording, Timeline timeline, Axis axis, int peak) {
    var names = new LinkedHashSet<>(recording.nodes());
    names.addAll(timeline.resources());
    List<LaneChart.Lane> lanes =
        names.stream().map(name -> lane(name, recording, timeline, axis, peak)).toList();
    return LaneChart.draw(recording.title() + ": a lane per node, writes and faults", lanes, axis);
  }

  private static LaneChart.Lane lane(
      String node, Recording recording, Timeline timeline, Axis axis, int peak) {
    return timeline.resources().contains(node)
        ? new WritesLane(node, timeline, axis, Math.max(1, peak), faults(node, recording, axis))
        : new NodeLane(node, recording, timeline, axis, faults(node, recording, axis));
  }

  /** Returns the faults of a node and its outgoing links. */
  public static FaultBands faults(String node, Recording recording, Axis axis) {
    return new FaultBands(
        node, recording.faults().stream().map(fault -> band(fault, recording)).toList(), axis);
  }

  private static Band band(AppliedFault fault, Recording recording) {
    return new Band(
        fault.from(),
        fault.to(),
        recording.seconds(fault.startNanos()),
        recording.seconds(fault.endNanos()),
        style(fault),
        fault.kind().label(),
        fault.text());
  }

  public static String style(AppliedFault fault) {
    return switch (fault.kind()) {
      case PAUSE, CALLBACK_THROWS, CALLBACK_HANGS, RESTART_ACTOR -> "pause";
      case CRASH, KILL, ROLL, POWER_CUT, LEAVE, RECONFIGURE, OUTAGE -> "crash";
      case DISK_FULL, DISK_SLOW, DISK_FAILS, BIT_ROT, BACKUP_DISK, EMPTY_DISK, OLD_DISK -> "disk";
      case JUMP, DRIFT -> "clock";
      case PARTITION, DROP, REFUSE, RESET_ONCE -> "cut";
      case SLOW, IDLE -> "slow";
    };
  }
}
