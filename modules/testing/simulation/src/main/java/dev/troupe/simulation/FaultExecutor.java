package dev.troupe.simulation;

import com.typesafe.config.ConfigRenderOptions;
import dev.troupe.core.node.NodeId;
import dev.troupe.simulation.disk.DiskImage;
import dev.troupe.simulation.disk.DiskSettings;
import dev.troupe.simulation.disk.SimulatedDisk;
import dev.troupe.simulation.fault.DiskChange;
import dev.troupe.simulation.fault.DiskCondition;
import dev.troupe.simulation.fault.FaultAction;
import dev.troupe.simulation.fault.FaultAction.ClockDrift;
import dev.troupe.simulation.fault.FaultAction.ClockJump;
import dev.troupe.simulation.fault.FaultAction.Reconfigure;
import dev.troupe.simulation.fault.FaultAction.SlowCpu;
import dev.troupe.simulation.fault.FaultAction.SlowDisk;
import dev.troupe.simulation.fault.FaultAction.TornWrite;
import dev.troupe.simulation.fault.LinkRule;
import dev.troupe.simulation.fault.ProcessFault;
import dev.troupe.simulation.fault.UserCodeFault;
import dev.troupe.simulation.network.Latency;
import dev.troupe.simulation.network.LinkSettings;
import dev.troupe.simulation.network.Network;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import org.apache.pekko.actor.CoordinatedShutdown;
import org.apiguardian.api.API;

/** Injects faults into the nodes and links of one simulation, and heals them. */
@API(status = API.Status.INTERNAL)
public final class FaultExecutor {

  private final Network network;
  private final Map<NodeId, DiskImage> backups = new TreeMap<>();

  public FaultExecutor(Network network) {
    this.network = network;
  }

  /**
   * Injects a fault, or heals it if {@code active} is false. Leaving, a disk change and new
   * settings cannot be healed. A {@link DiskCondition} must have only one of its three faults.
   *
   * @return false if there was no file to damage, no actor to restart or no process to ask to leave
   */
  public boolean apply(SimulatedNode node, FaultAction action, boolean active) {
    SimulatedDisk disk = node.disk();
    switch (action) {
      case ProcessFault.LEAVE -> {
        return node.call(
            "leave", it -> CoordinatedShutdown.get(it).runAll(CoordinatedShutdown.jvmExitReason()));
      }
      case ProcessFault.PAUSE -> run(active ? node::pause : node::resume);
      case ProcessFault.KILL -> run(active ? node::kill : node::restart);
      case ProcessFault.CRASH, ProcessFault.POWER_CUT -> run(active ? node::crash : node::restart);
      case SlowCpu(var perStep) -> node.slowCpu(active ? perStep : Duration.ZERO);
      case ClockJump(var by) -> node.clocks().jump(active ? by : by.negated());
      case ClockDrift(var rate) -> node.clocks().drift(active ? rate - 1 : 0);
      case Reconfigure(var settings) ->
          node.configure(settings.root().render(ConfigRenderOptions.concise()));
      case TornWrite(var nth) -> run(active ? () -> disk.crashAtWrite(nth) : disk::crashAtNoWrite);
      case SlowDisk(var factor) -> disk.slow(active ? factor : 1);
      case DiskCondition condition when condition.full() -> disk.full(active);
      case DiskCondition condition when condition.failing() -> disk.failForces(active);
      case DiskCondition slow -> {
        Latency fsync =
            plus(DiskSettings.SOLID_STATE.force(), active ? slow.latency().toNanos() : 0);
        disk.settings(disk.settings().withForce(fsync));
      }
      case DiskChange.BIT_ROT -> {
        return disk.rotAnyFile();
      }
      case DiskChange.BACKUP -> backups.put(node.id(), disk.backup());
      case DiskChange.EMPTY_DISK -> disk.replace();
      case DiskChange.OLD_DISK -> disk.restore(backups.get(node.id()));
      case UserCodeFault.CALLBACK_THROWS -> UserCode.of(node).throwing(active);
      case UserCodeFault.CALLBACK_HANGS -> UserCode.of(node).hanging(active);
      case UserCodeFault.RESTART_ACTOR -> {
        return !active || UserCode.of(node).failActor(0);
      }
    }
    return true;
  }

  /** Applies a rule to one direction of a link, and returns the action that heals it. */
  public Runnable link(NodeId from, NodeId to, LinkRule rule) {
    return switch (rule) {
      case LinkRule.Pass pass -> () -> {};
      case LinkRule.Drop drop -> network.cut(from, to)::heal;
      case LinkRule.Refuse refuse -> network.cut(from, to)::heal;
      case LinkRule.Stall stall -> {
        network.hold(from, to);
        yield () -> network.release(from, to);
      }
      case LinkRule.Reset reset -> {
        network.cut(from, to).heal(); // messages in flight are lost
        yield () -> {};
      }
      case LinkRule.Slow(var latency, var jitter) ->
          setLatency(from, to, Latency.between(latency, latency.plus(jitter)));
    };
  }

  /** Adds to the current latency of one direction, and returns the action that heals it. */
  public Runnable delay(NodeId from, NodeId to, long nanos) {
    return setLatency(from, to, plus(network.settings(from, to).latency(), nanos));
  }

  private Runnable setLatency(NodeId from, NodeId to, Latency latency) {
    LinkSettings usual = network.link(from, to, network.settings(from, to).withLatency(latency));
    return () -> network.link(from, to, usual);
  }

  private static Latency plus(Latency usual, long nanos) {
    return random -> usual.nanos(random) + nanos;
  }

  private static void run(Runnable action) {
    action.run();
  }
}
