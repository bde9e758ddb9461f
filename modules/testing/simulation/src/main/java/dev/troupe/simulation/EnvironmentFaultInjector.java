package dev.troupe.simulation;

import dev.troupe.simulation.disk.DiskImage;
import dev.troupe.simulation.disk.SimulatedDisk;
import dev.troupe.simulation.fault.DiskChange;
import dev.troupe.simulation.fault.FaultAction.ClockJump;
import dev.troupe.simulation.fault.FaultAction.RestoreDisk;
import dev.troupe.simulation.fault.ProcessFault;
import dev.troupe.simulation.pekko.Incarnation;
import dev.troupe.simulation.sweep.FaultLog;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/** Injects {@link EnvironmentFault}s, on the schedule and within the limits of one nemesis. */
final class EnvironmentFaultInjector {

  private static final int MAX_FREE_BYTES = 4096;
  private static final Duration SHORTEST_FULL_DISK = Duration.ofMillis(10);
  private static final Duration YEAR = Duration.ofDays(365);
  private static final Set<EnvironmentFault> STOPPING =
      EnumSet.of(
          EnvironmentFault.EMPTY_DISK,
          EnvironmentFault.OLD_DISK,
          EnvironmentFault.CHANGED_SETTINGS,
          EnvironmentFault.LONG_ABSENCE);
  private static final Set<EnvironmentFault> DAMAGING =
      EnumSet.of(EnvironmentFault.BIT_ROT, EnvironmentFault.EMPTY_DISK, EnvironmentFault.OLD_DISK);

  private final Simulation simulation;
  private final Nemesis nemesis;
  private final FaultInjector faults;
  private final List<SimulatedNode> servers;
  private final Deque<String> settingsChanges;
  private boolean isDeploying;

  EnvironmentFaultInjector(Simulation simulation, Nemesis nemesis, FaultInjector faults) {
    this.simulation = simulation;
    this.nemesis = nemesis;
    this.faults = faults;
    this.servers = simulation.registry().servers();
    this.settingsChanges = new ArrayDeque<>(simulation.settings().settingsChanges);
  }

  /** Rejects faults that the limits would never allow, so that no test passes without them. */
  static void requirePossible(Simulation simulation, Nemesis nemesis, Set<EnvironmentFault> kinds) {
    int servers = simulation.registry().servers().size();
    for (EnvironmentFault kind : new TreeSet<>(kinds)) {
      if (servers == 0) {
        throw new IllegalArgumentException(
            kind + " needs a node that is not a client: add one, or leave the fault out");
      }
      if (STOPPING.contains(kind) && nemesis.maxDownOf(servers) == 0) {
        throw new IllegalArgumentException(
            "%s stops a node, but this nemesis allows 0 of %d to be down: set its maxDown(1), or leave the fault out"
                .formatted(kind, servers));
      }
      boolean isDefaultLimit = simulation.settings().maxDamagedNodes.isEmpty();
      if (DAMAGING.contains(kind) && isDefaultLimit) {
        simulation.executor().requireMayDamage(kind, servers);
      }
    }
  }

  void begin(Set<EnvironmentFault> kinds) {
    for (EnvironmentFault kind : new TreeSet<>(kinds)) {
      RandomGenerator random = simulation.faultLog().stream(kind.name());
      if (kind.compareTo(EnvironmentFault.IDLE_PERIOD) < 0) {
        faults.repeat(random, () -> inject(kind, random));
      } else {
        var delay = Duration.ofNanos((long) (random.nextDouble() * nemesis.until().toNanos()));
        faults.later(delay, () -> inject(kind, random));
      }
    }
  }

  /** Makes all random choices first, so that the state of the nodes cannot shift later ones. */
  private void inject(EnvironmentFault kind, RandomGenerator random) {
    SimulatedNode victim = servers.get(random.nextInt(servers.size()));
    Duration time = FaultInjector.around(nemesis.lasting(), random);
    double fraction = random.nextDouble();
    int choice = random.nextInt(1 << 30);
    faults.offer(
        kind,
        () -> inject(kind, victim, time, fraction, choice),
        () -> kind.description.formatted(victim, FaultLog.seconds(time)));
  }

  private void inject(
      EnvironmentFault kind, SimulatedNode victim, Duration time, double fraction, int choice) {
    Runnable record = () -> simulation.runLog().fault(kind.name(), victim.toString());
    UserCode code = victim.userCode();
    switch (kind) {
      case BIT_ROT -> {
        if (mayDamage(victim) && simulation.executor().damage(victim, DiskChange.BIT_ROT)) {
          record.run();
        }
      }
      case DISK_FILLS -> fillDisk(victim, fraction, choice % (MAX_FREE_BYTES + 1), record);
      case EMPTY_DISK -> swapDisk(victim, time, DiskImage.EMPTY, record);
      case OLD_DISK -> {
        DiskImage image = victim.disk().backup();
        faults.later(time, () -> swapDisk(victim, time, image, record));
      }
      case CHANGED_SETTINGS -> deploy(time, choice % 3 == 0, record);
      case WRONG_CLOCK -> setClockWrong(victim, time, fraction, choice, record);
      case CALLBACK_THROWS -> once(kind + " " + victim, time, () -> code.startThrowing(record));
      case CALLBACK_HANGS -> once(kind + " " + victim, time, () -> code.startHanging(record));
      case SUPERVISOR_RESTART -> code.failActor(choice, record);
      case IDLE_PERIOD -> pause(List.of(), simulation.settings().idlePeriod, record);
      case LONG_ABSENCE ->
          pause(List.of(absentNode(victim)), simulation.settings().longAbsence, record);
      case LONG_OUTAGE ->
          pause(simulation.nodes(), Duration.ofHours(24 + (long) (fraction * 6 * 24)), record);
    }
  }

  /** If no further node may stop, one that already counts as down stays away. */
  private SimulatedNode absentNode(SimulatedNode victim) {
    List<SimulatedNode> unfit = faults.unavailableServers();
    return faults.mayStop(victim) || unfit.contains(victim) ? victim : unfit.getFirst();
  }

  /** All nemeses share the active faults: a second one would save the faulty state as the usual. */
  private void once(String place, Duration time, Supplier<Runnable> fault) {
    faults.once(simulation.executor().activePlaces(), place, time, fault);
  }

  private boolean mayDamage(SimulatedNode victim) {
    return simulation.executor().mayDamage(victim, simulation.registry().servers().size());
  }

  /** The duration is log-uniform: a moment is as likely as a long time. */
  private void fillDisk(SimulatedNode victim, double fraction, int freeBytes, Runnable record) {
    SimulatedDisk disk = victim.disk();
    long capacity = disk.settings().capacityBytes();
    double shortest = SHORTEST_FULL_DISK.toNanos();
    double span = Math.max(1, 10 * nemesis.lasting().toNanos() / shortest);
    once(
        "fills " + victim,
        Duration.ofNanos((long) (shortest * StrictMath.pow(span, fraction))),
        () -> {
          record.run();
          disk.settings(
              disk.settings().withCapacity(Math.min(capacity, disk.usedBytes() + freeBytes)));
          return () -> {
            disk.settings(disk.settings().withCapacity(capacity));
            faults.restartUnlessHeldDown(victim);
          };
        });
  }

  private void swapDisk(SimulatedNode victim, Duration time, DiskImage image, Runnable record) {
    if (mayDamage(victim) && faults.mayStop(victim)) {
      faults.outage(victim, time, ProcessFault.POWER_CUT);
      simulation.executor().damage(victim, new RestoreDisk(image));
      record.run();
    }
  }

  /** When the nemesis ends in the middle of a deployment, the remaining nodes restart at once. */
  private void deploy(Duration downtime, boolean allTogether, Runnable record) {
    if (isDeploying || settingsChanges.isEmpty()) {
      return;
    }
    record.run();
    isDeploying = true;
    String change = settingsChanges.remove();
    servers.forEach(node -> node.configure(change));
    List<Incarnation> outdated = servers.stream().map(SimulatedNode::incarnation).toList();
    Runnable finish =
        faults.atTheEnd(
            () -> {
              servers.stream()
                  .filter(n -> outdated.contains(n.incarnation()))
                  .forEach(SimulatedNode::kill);
              servers.forEach(faults::restartUnlessHeldDown);
              isDeploying = false;
            });
    if (allTogether) {
      finish.run();
    } else {
      restartNext(outdated, downtime, finish);
    }
  }

  private void restartNext(List<Incarnation> outdated, Duration downtime, Runnable finish) {
    servers.stream()
        .filter(node -> node.isUp() && outdated.contains(node.incarnation()))
        .findFirst()
        .ifPresentOrElse(
            node -> {
              faults.outage(node, downtime, ProcessFault.KILL);
              faults.later(downtime.plusSeconds(1), () -> restartNext(outdated, downtime, finish));
            },
            finish);
  }

  private void setClockWrong(
      SimulatedNode victim, Duration time, double fraction, int choice, Runnable record) {
    Duration size = (choice & 1) == 0 ? YEAR : Duration.ofMinutes(2 + (long) (fraction * 58));
    Duration error = (choice & 2) == 0 ? size : size.negated();
    once(
        "clock " + victim,
        time,
        () -> {
          record.run();
          Runnable correct = simulation.executor().inject(victim, new ClockJump(error));
          if ((choice & 4) == 0) {
            // Back before the correction or after it, so that either incarnation can see the error.
            Duration downtime = (choice & 8) == 0 ? Duration.ZERO : time;
            faults.later(
                time.dividedBy(2), () -> faults.outage(victim, downtime, ProcessFault.KILL));
          }
          return correct;
        });
  }

  private void pause(List<SimulatedNode> down, Duration time, Runnable record) {
    record.run();
    down.forEach(SimulatedNode::crash);
    simulation.nemeses().forEach(each -> each.suspend(time));
    simulation.after(time, () -> down.forEach(faults::restartUnlessHeldDown));
  }
}
