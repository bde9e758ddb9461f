package dev.troupe.simulation;

import dev.troupe.core.node.NodeId;
import java.time.Duration;
import java.util.Set;

/** Describes injected faults, for the explanation of a failure. */
final class FaultDescriptions {

  private static final Set<Fault> EVIDENT =
      Set.of(
          Fault.POWER_CUT,
          Fault.KILL,
          Fault.PAUSE,
          Fault.PARTITION,
          Fault.ONE_WAY_CUT,
          Fault.HELD_LINK,
          Fault.ROLLING_RESTART,
          Fault.SINGLETON_LOST,
          Fault.SEEDS_RESTART,
          Fault.BLACKHOLE);

  private FaultDescriptions() {}

  /** Returns whether the timeline shows the fault by its effects on processes and links. */
  static boolean isEvident(Enum<?> kind) {
    return EVIDENT.contains(kind);
  }

  @SuppressWarnings("deprecation") // a case label cannot be the alias POWER_CUT
  static String of(Fault kind, SimulatedNode node, NodeId other, Duration time) {
    String link = "the link from " + node + " to " + other;
    String lasting = " for " + FaultLog.seconds(time);
    return switch (kind) {
      case CRASH -> node + " loses power" + lasting;
      case KILL -> node + " is killed, and stays down" + lasting;
      case TORN_WRITE -> node + " will lose power during one of its next disk writes";
      case FAILING_FORCE -> "every fsync on " + node + " fails" + lasting;
      case FULL_DISK -> "the disk of " + node + " is full" + lasting;
      case SLOW_DISK -> "the disk of " + node + " is slow" + lasting;
      case PAUSE -> node + " is paused" + lasting;
      case SLOW_CPU -> "the processor of " + node + " is slow" + lasting;
      case PARTITION -> "the network is partitioned" + lasting;
      case BLACKHOLE -> "the network silently drops packets" + lasting;
      case ONE_WAY_CUT -> link + " is cut" + lasting;
      case SLOW_LINK -> link + " is slow" + lasting;
      case HELD_LINK -> link + " holds its messages back" + lasting;
      case CLOCK_JUMP -> "the wall clock of " + node + " jumps";
      case ROLLING_RESTART -> "a rolling restart keeps each node down" + lasting;
      case SINGLETON_LOST -> "a node with singletons is killed, paused or isolated" + lasting;
      case SEEDS_RESTART -> "all seed nodes are killed, and stay down" + lasting;
    };
  }

  static String of(DeploymentFault kind) {
    return switch (kind) {
      case ROLLING_UPDATE -> "a rolling update replaces the nodes";
      case UPDATE_IN_PLACE -> "an update restarts the nodes";
      case SCALING -> "the number of nodes changes";
      case LOST_VOLUME -> "a node is killed, and returns with an empty disk";
    };
  }

  static String of(EnvironmentFault kind, SimulatedNode node, Duration time) {
    String lasting = " for " + FaultLog.seconds(time);
    return switch (kind) {
      case BIT_ROT -> "a bit flips in a file of " + node;
      case DISK_FILLS -> "the disk of " + node + " fills up";
      case EMPTY_DISK -> node + " loses power, and returns with an empty disk";
      case OLD_DISK -> "the disk of " + node + " is copied, and later replaced by this copy";
      case CHANGED_SETTINGS -> "the nodes restart with the next change of settings";
      case WRONG_CLOCK -> "the wall clock of " + node + " is wrong" + lasting;
      case CALLBACK_THROWS -> "callbacks on " + node + " throw" + lasting;
      case CALLBACK_HANGS -> "callbacks on " + node + " hang" + lasting;
      case SUPERVISOR_RESTART -> "a supervised actor on " + node + " fails";
      case IDLE_PERIOD -> "the workload pauses for the idle period";
      case LONG_ABSENCE -> "one node is down for the long absence";
      case LONG_OUTAGE -> "all nodes lose power for days";
    };
  }
}
