package dev.troupe.simulation;

import com.typesafe.config.ConfigRenderOptions;
import dev.troupe.core.node.NodeId;
import dev.troupe.simulation.disk.DiskImage;
import dev.troupe.simulation.disk.DiskSettings;
import dev.troupe.simulation.disk.SimulatedDisk;
import dev.troupe.simulation.fault.BlackholeScope;
import dev.troupe.simulation.fault.DiskChange;
import dev.troupe.simulation.fault.DiskCondition;
import dev.troupe.simulation.fault.FaultAction;
import dev.troupe.simulation.fault.FaultAction.ClockDrift;
import dev.troupe.simulation.fault.FaultAction.ClockJump;
import dev.troupe.simulation.fault.FaultAction.Reconfigure;
import dev.troupe.simulation.fault.FaultAction.RestoreDisk;
import dev.troupe.simulation.fault.FaultAction.SlowCpu;
import dev.troupe.simulation.fault.FaultAction.SlowDisk;
import dev.troupe.simulation.fault.FaultAction.TornWrite;
import dev.troupe.simulation.fault.LinkRule;
import dev.troupe.simulation.fault.ProcessFault;
import dev.troupe.simulation.fault.UserCodeFault;
import dev.troupe.simulation.network.Latency;
import dev.troupe.simulation.network.LinkSettings;
import dev.troupe.simulation.network.Network;
import dev.troupe.simulation.pekko.Incarnation;
import java.time.Duration;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.apache.pekko.actor.CoordinatedShutdown;
import org.apiguardian.api.API;

/** Injects faults into the nodes and links of one simulation, and heals them. */
@API(status = API.Status.INTERNAL)
public final class FaultExecutor {

  /** How long a node may take to exit after SIGTERM. */
  static final Duration GRACE_PERIOD = Duration.ofSeconds(30);

  private final Simulation simulation;
  private final Network network;
  private final Set<NodeId> damaged = new LinkedHashSet<>();
  private final Set<String> activePlaces = new HashSet<>(); // never iterated
  private final Map<NodeId, DiskImage> backups = new TreeMap<>();

  public FaultExecutor(Simulation simulation) {
    this.simulation = simulation;
    this.network = simulation.network();
  }

  /** Injects a fault, and returns the action that heals it. */
  Runnable inject(SimulatedNode node, FaultAction action) {
    apply(node, action, true);
    return () -> apply(node, action, false);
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
      case RestoreDisk(var image) -> disk.restore(image);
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

  /** Sends SIGTERM. The result kills that process if it still runs after its grace period. */
  Runnable terminate(SimulatedNode node) {
    Incarnation stopping = node.incarnation();
    node.stop();
    return () -> {
      if (stopping.alive()) {
        node.kill();
      }
    };
  }

  /** Returns how many distinct nodes may lose data in a run with this many servers. */
  private int maxDamaged(int servers) {
    return simulation.settings().maxDamagedNodes.orElse((servers - 1) / 2);
  }

  /** Rejects a kind of fault that the limit on damaged nodes would never allow. */
  void requireMayDamage(Enum<?> kind, int servers) {
    if (maxDamaged(servers) == 0) {
      throw new IllegalArgumentException(
          "%s destroys data, but 0 of %d nodes may lose data: set the builder's maxDamagedNodes(1), or leave the fault out"
              .formatted(kind, servers));
    }
  }

  boolean mayDamage(SimulatedNode node, int servers) {
    return damaged.contains(node.id()) || damaged.size() < maxDamaged(servers);
  }

  /** Applies a fault that destroys data. If it has an effect, the node counts as damaged. */
  boolean damage(SimulatedNode node, FaultAction action) {
    boolean hasEffect = apply(node, action, true);
    if (hasEffect) {
      damaged.add(node.id());
    }
    return hasEffect;
  }

  Set<NodeId> damagedNodes() {
    return Collections.unmodifiableSet(damaged);
  }

  /** Returns the places at which any nemesis has an active environment fault. */
  Set<String> activePlaces() {
    return activePlaces;
  }

  /** Partitions these nodes from all others, and returns the action that heals it. */
  Runnable isolate(Collection<NodeId> side) {
    return network.partition(side, othersThan(side))::heal;
  }

  List<NodeId> othersThan(Collection<NodeId> side) {
    Set<NodeId> excluded = Set.copyOf(side);
    return ids().stream().filter(id -> !excluded.contains(id)).toList();
  }

  /** Drops the packets on links that the seed chooses, and returns the action that heals it. */
  Runnable blackhole(long seed) {
    var scope = BlackholeScope.choose(ids(), seed);
    return network.blackhole(scope.one(), scope.other())::heal;
  }

  List<NodeId> ids() {
    return simulation.nodes().stream().map(SimulatedNode::id).toList();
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
  Runnable delay(NodeId from, NodeId to, long nanos) {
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
