package dev.troupe.simulation;

import dev.troupe.core.node.NodeId;
import dev.troupe.simulation.fault.DiskCondition;
import dev.troupe.simulation.fault.FaultAction;
import dev.troupe.simulation.fault.FaultAction.ClockJump;
import dev.troupe.simulation.fault.FaultAction.SlowCpu;
import dev.troupe.simulation.fault.FaultAction.SlowDisk;
import dev.troupe.simulation.fault.FaultAction.TornWrite;
import dev.troupe.simulation.fault.LinkRule;
import dev.troupe.simulation.fault.ProcessFault;
import dev.troupe.simulation.pekko.Incarnation;
import dev.troupe.simulation.sweep.FaultLog;
import java.time.Duration;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;

/** Schedules, injects and undoes the faults of one {@link Nemesis}. */
final class FaultInjector {

  private static final Duration POLL = Duration.ofSeconds(1);
  private static final double SLOW_DISK = 100;
  private static final long SLOWEST_STEP_NANOS = 5_000_000;
  private static final long SLOWEST_LINK_NANOS = 500_000_000;

  private final Nemesis nemesis;
  private final Simulation simulation;
  private final Set<String> activeFaults = new HashSet<>(); // never iterated
  private final Set<NodeId> unavailable = new HashSet<>(); // never iterated
  private final Set<Runnable> undoActions = new LinkedHashSet<>();
  private final FaultExecutor executor;
  private Duration end;
  private Duration suspendedFor = Duration.ZERO;
  private Duration suspendedUntil = Duration.ZERO;
  private boolean isRolling;
  private boolean isOver;

  FaultInjector(Nemesis nemesis, Simulation simulation) {
    this.nemesis = nemesis;
    this.simulation = simulation;
    this.executor = simulation.executor();
    this.end = simulation.time().plus(nemesis.until());
  }

  void begin(Set<EnvironmentFault> more) {
    EnvironmentFaultInjector.requirePossible(simulation, nemesis, more);
    if (!nemesis.kinds().isEmpty() && nemesis.kinds().stream().allMatch(Fault::needsCluster)) {
      simulation.cluster(); // fails if there is none
    }
    for (Fault kind : Fault.values()) {
      if (nemesis.kinds().contains(kind)
          && (simulation.registry().isCluster() || !kind.needsCluster())) {
        RandomGenerator random = simulation.faultLog().stream(kind.name());
        repeat(random, () -> inject(kind, random));
      }
    }
    new EnvironmentFaultInjector(simulation, nemesis, this).begin(more);
    after(nemesis.until(), this::undoAll);
  }

  boolean isOver() {
    return isOver;
  }

  boolean isSuspended() {
    return simulation.time().compareTo(suspendedUntil) < 0;
  }

  private void undoAll() {
    isOver = true;
    List.copyOf(undoActions).forEach(this::undo);
    simulation.nodes().forEach(SimulatedNode::restart);
  }

  /** Runs an action at random intervals until the nemesis ends. */
  void repeat(RandomGenerator random, Runnable action) {
    repeat(simulation.faultLog().shift(), random, action);
  }

  private void repeat(Duration shift, RandomGenerator random, Runnable action) {
    later(
        around(nemesis.interval(), random).plus(shift),
        () -> {
          action.run();
          repeat(Duration.ZERO, random, action);
        });
  }

  /** Runs an action after a delay, unless the nemesis ends first. */
  void later(Duration delay, Runnable action) {
    if (simulation.time().plus(delay).compareTo(end) < 0) {
      after(delay, action);
    }
  }

  /** The delay does not count the time for which the nemesis is suspended. */
  private void after(Duration delay, Runnable action) {
    Duration suspendedBefore = suspendedFor;
    simulation.after(
        delay,
        () -> {
          if (suspendedFor.equals(suspendedBefore)) {
            action.run();
          } else {
            after(suspendedFor.minus(suspendedBefore), action);
          }
        });
  }

  /** Postpones everything that is scheduled, including the end of current faults. */
  void suspend(Duration time) {
    suspendedFor = suspendedFor.plus(time);
    suspendedUntil = simulation.time().plus(time);
    end = end.plus(time);
  }

  static Duration around(Duration mean, RandomGenerator random) {
    return Duration.ofNanos((long) (-StrictMath.log(1 - random.nextDouble()) * mean.toNanos()));
  }

  /** Makes all random choices first, so that the state of the nodes cannot shift later ones. */
  private void inject(Fault kind, RandomGenerator random) {
    List<SimulatedNode> nodes = simulation.nodes();
    Duration time = around(nemesis.lasting(), random);
    SimulatedNode victim = nodes.get(random.nextInt(nodes.size()));
    NodeId other = nodes.get(random.nextInt(nodes.size())).id();
    long detail = random.nextLong();
    offer(
        kind,
        () -> inject(kind, victim, other, time, detail),
        () -> kind.description.formatted(victim, FaultLog.seconds(untilTheEnd(time)), other));
  }

  private Duration untilTheEnd(Duration time) {
    return Collections.min(List.of(time, end.minus(simulation.time())));
  }

  /**
   * Injects a fault, unless this run leaves it out. One that the limits prevent has no effect, and
   * is not logged.
   */
  void offer(Enum<?> kind, Runnable fault, Supplier<String> description) {
    Optional<String> id = simulation.faultLog().due(kind.name());
    long effectsBefore = simulation.loop().effects();
    id.ifPresent(planned -> fault.run());
    if (simulation.loop().effects() > effectsBefore) {
      boolean isEvident = kind instanceof Fault basic && basic.isEvident();
      simulation.faultLog().injected(id.orElseThrow(), description, !isEvident);
    }
  }

  @SuppressWarnings("deprecation") // a case label cannot be the alias POWER_CUT
  private void inject(Fault kind, SimulatedNode victim, NodeId other, Duration time, long detail) {
    String at = kind + " " + victim;
    String link = at + ">" + other;
    if (kind.affectsOneNode() && simulation.registry().isClient(victim)) {
      return;
    }
    switch (kind) {
      case CRASH -> outage(victim, time, ProcessFault.POWER_CUT);
      case KILL -> outage(victim, time, ProcessFault.KILL);
      case TORN_WRITE -> outage(victim, time, new TornWrite(1 + Math.floorMod(detail, 20)));
      case FAILING_FORCE -> outage(victim, time, DiskCondition.FAILING);
      case FULL_DISK -> outage(victim, time, DiskCondition.FULL);
      case PAUSE -> outage(victim, time, ProcessFault.PAUSE);
      case SLOW_DISK -> once(at, time, () -> executor.inject(victim, new SlowDisk(SLOW_DISK)));
      case SLOW_CPU -> {
        Duration step = Duration.ofNanos(Math.floorMod(detail, SLOWEST_STEP_NANOS));
        once(at, time, () -> executor.inject(victim, new SlowCpu(step)));
      }
      case PARTITION -> during(time, executor.isolate(oneSide(detail)));
      case ONE_WAY_CUT -> during(time, executor.link(victim.id(), other, new LinkRule.Drop()));
      case SLOW_LINK -> {
        long nanos = Math.floorMod(detail, SLOWEST_LINK_NANOS);
        once(link, time, () -> executor.delay(victim.id(), other, nanos));
      }
      case HELD_LINK ->
          once(link, time, () -> executor.link(victim.id(), other, new LinkRule.Stall()));
      case CLOCK_JUMP -> executor.inject(victim, new ClockJump(Duration.ofMillis(detail % 60_000)));
      case ROLLING_RESTART -> startRollingRestart(time);
      case SINGLETON_LOST -> loseSingleton(detail, time);
      case SEEDS_RESTART -> restartSeeds(time);
      case BLACKHOLE -> during(time, executor.blackhole(detail));
    }
  }

  /** Injects a fault that stops its node or may do so, unless too many nodes are down already. */
  void outage(SimulatedNode victim, Duration time, FaultAction action) {
    if (mayStop(victim)) {
      unavailable.add(victim.id());
      Runnable undoAction = executor.inject(victim, action);
      during(
          time,
          () -> {
            undoAction.run();
            unavailable.remove(victim.id());
            victim.restart();
          });
    }
  }

  boolean mayStop(SimulatedNode node) {
    int maxDown = nemesis.maxDownOf(simulation.registry().servers().size());
    return isAvailable(node) && unavailableServers().size() < maxDown;
  }

  /** Returns the servers that are down, paused or about to stop. Clients never count. */
  List<SimulatedNode> unavailableServers() {
    return simulation.registry().servers().stream().filter(node -> !isAvailable(node)).toList();
  }

  /** Starts a node that is down, unless another fault keeps it down and will start it. */
  void restartUnlessHeldDown(SimulatedNode node) {
    if (!unavailable.contains(node.id())) {
      node.restart();
    }
  }

  private void startRollingRestart(Duration startTime) {
    if (!isRolling) {
      isRolling = true;
      restartFrom(0, startTime);
    }
  }

  /** Like an orchestrator, restarts the next node only when this one has rejoined the cluster. */
  private void restartFrom(int first, Duration startTime) {
    if (first >= simulation.registry().servers().size()) {
      isRolling = false;
      return;
    }
    SimulatedNode node = simulation.registry().servers().get(first);
    if (mayStop(node)) {
      Incarnation old = node.incarnation();
      unavailable.add(node.id());
      node.blockRestart(true); // or the test's onExit would restart it at once
      Runnable unblock = atTheEnd(() -> node.blockRestart(false));
      during(FaultExecutor.GRACE_PERIOD, executor.terminate(node));
      poll(
          () -> !old.alive(),
          () -> {
            during(
                startTime,
                () -> {
                  unavailable.remove(node.id());
                  unblock.run();
                  node.restart();
                });
            poll(
                () -> simulation.cluster().isMember(node), () -> restartFrom(first + 1, startTime));
          });
    } else {
      poll(() -> isAvailable(node), () -> restartFrom(first, startTime));
    }
  }

  /** Continues once the condition holds, unless the nemesis ends first. */
  private void poll(BooleanSupplier condition, Runnable then) {
    after(
        POLL,
        () -> {
          if (simulation.time().compareTo(end) >= 0) {
            return;
          }
          if (condition.getAsBoolean()) {
            then.run();
          } else {
            poll(condition, then);
          }
        });
  }

  private void loseSingleton(long detail, Duration time) {
    List<SimulatedNode> hosts = withoutClients(simulation.cluster().ofSingletons());
    if (hosts.isEmpty()) {
      return;
    }
    SimulatedNode host = hosts.get(Math.floorMod(detail, hosts.size()));
    switch (Math.floorMod(detail >> 8, 3)) {
      case 0 -> outage(host, time, ProcessFault.KILL);
      case 1 -> outage(host, time, ProcessFault.PAUSE);
      default -> during(time, executor.isolate(List.of(host.id())));
    }
  }

  private void restartSeeds(Duration time) {
    List<SimulatedNode> seeds =
        withoutClients(simulation.cluster().seeds()).stream().filter(this::isAvailable).toList();
    seeds.forEach(SimulatedNode::kill);
    seeds.forEach(seed -> unavailable.add(seed.id()));
    during(
        time,
        () -> {
          seeds.forEach(seed -> unavailable.remove(seed.id()));
          seeds.forEach(SimulatedNode::restart);
        });
  }

  private List<SimulatedNode> withoutClients(List<SimulatedNode> nodes) {
    return nodes.stream().filter(node -> !simulation.registry().isClient(node)).toList();
  }

  private boolean isAvailable(SimulatedNode node) {
    return node.isUp() && !node.isPaused() && !unavailable.contains(node.id());
  }

  /** Returns the nodes whose bit is clear. */
  private List<NodeId> oneSide(long bits) {
    List<NodeId> ids = executor.ids();
    return IntStream.range(0, ids.size())
        .filter(i -> (bits >> i & 1) == 0)
        .mapToObj(ids::get)
        .toList();
  }

  /** Skips a fault that is already active at this place: undoing the first would undo both. */
  private void once(String place, Duration time, Supplier<Runnable> fault) {
    once(activeFaults, place, time, fault);
  }

  /**
   * Skips a fault whose place is in the set of active faults. The fault returns its undo action.
   */
  void once(Set<String> active, String place, Duration time, Supplier<Runnable> fault) {
    if (active.add(place)) {
      Runnable undoAction = fault.get();
      during(
          time,
          () -> {
            undoAction.run();
            active.remove(place);
          });
    }
  }

  private void during(Duration time, Runnable undoAction) {
    after(time, atTheEnd(undoAction));
  }

  /** Registers an undo action for the end of the nemesis. The result runs it earlier instead. */
  Runnable atTheEnd(Runnable undoAction) {
    undoActions.add(undoAction);
    return () -> undo(undoAction);
  }

  private void undo(Runnable undoAction) {
    if (undoActions.remove(undoAction)) {
      undoAction.run();
    }
  }
}
