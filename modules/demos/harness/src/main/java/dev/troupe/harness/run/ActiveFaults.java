package dev.troupe.harness.run;

import dev.troupe.harness.world.World;
import dev.troupe.harness.world.WorldException;
import dev.troupe.simulation.fault.DiskChange;
import dev.troupe.simulation.fault.DiskCondition;
import dev.troupe.simulation.fault.FaultAction;
import dev.troupe.simulation.fault.FaultAction.ClockDrift;
import dev.troupe.simulation.fault.FaultAction.ClockJump;
import dev.troupe.simulation.fault.FaultAction.Reconfigure;
import dev.troupe.simulation.fault.LinkRule;
import dev.troupe.simulation.fault.ProcessFault;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.BinaryOperator;

/**
 * Applies the combined effect of all active faults to each node and link. Each method injects a
 * fault and returns the action that heals it.
 *
 * <p>Where faults overlap, the most severe one applies: a crash over a pause, and a partition, drop
 * or refusal over a slow link. Among equally severe faults, and among clock rates, the newest
 * applies. So a node that is paused twice resumes when the second pause ends. A node that is
 * crashed while paused restarts when the crash is healed, and is paused again if the pause is still
 * active.
 */
final class ActiveFaults {

  /** The active faults of one kind, by the place that they affect. */
  private static final class Overlap<T> {

    private final Map<String, Map<Object, T>> byPlace = new TreeMap<>();
    private final BinaryOperator<T> combine;

    /**
     * @param combine returns the effect of an older and a newer fault together
     */
    Overlap(BinaryOperator<T> combine) {
      this.combine = combine;
    }

    Optional<T> effect(String place) {
      return byPlace.getOrDefault(place, Map.of()).values().stream().reduce(combine);
    }

    /**
     * @param onChange receives the old and the new effect; if it throws, the fault is not active
     */
    Runnable add(String place, T fault, BiConsumer<Optional<T>, Optional<T>> onChange) {
      Map<Object, T> faults = byPlace.computeIfAbsent(place, any -> new LinkedHashMap<>());
      var id = new Object(); // two equal faults must be distinguishable
      try {
        change(place, () -> faults.put(id, fault), onChange);
      } catch (WorldException e) {
        faults.remove(id);
        throw e;
      }
      return () -> change(place, () -> faults.remove(id), onChange);
    }

    private void change(String place, Runnable change, BiConsumer<Optional<T>, Optional<T>> then) {
      Optional<T> before = effect(place);
      change.run();
      if (!before.equals(effect(place))) {
        then.accept(before, effect(place));
      }
    }
  }

  private static final Runnable NO_HEALING = () -> {};

  private final World world;
  private final Set<String> backedUp = new TreeSet<>();
  private final Overlap<ProcessFault> processes =
      new Overlap<>(BinaryOperator.maxBy(ProcessFault::compareTo));
  private final Overlap<LinkRule> links =
      new Overlap<>((older, newer) -> severity(newer) >= severity(older) ? newer : older);
  private final Overlap<DiskCondition> disks = new Overlap<>(DiskCondition::and);
  private final Overlap<ClockDrift> clocks = new Overlap<>((older, newer) -> newer);
  private final Overlap<Boolean> switches = new Overlap<>(Boolean::logicalOr);

  ActiveFaults(World world) {
    this.world = world;
  }

  /**
   * To get new settings or another disk, the node is crashed, and restarted by the healing.
   *
   * @throws WorldException if the fault is impossible; it is then not active
   */
  Runnable inject(String node, FaultAction action) {
    return switch (action) {
      case ProcessFault.LEAVE -> once(node, action); // the world restarts a node that exits
      case ClockJump jump -> once(node, action); // the clock keeps its offset
      case ProcessFault fault ->
          processes.add(node, fault, (old, now) -> changeProcess(node, old, now));
      case DiskCondition disk ->
          disks.add(
              node, disk, (old, now) -> world.inject(node, now.orElse(DiskCondition.HEALTHY)));
      case ClockDrift drift ->
          clocks.add(node, drift, (old, now) -> world.inject(node, now.orElse(new ClockDrift(1))));
      case DiskChange change -> changeDisk(node, change);
      case Reconfigure settings -> {
        world.inject(node, settings);
        yield inject(node, ProcessFault.CRASH);
      }
      default ->
          switches.add(
              node + " " + action, true, (old, now) -> world.apply(node, action, now.isPresent()));
    };
  }

  /** A reset is instantaneous, and leaves the link's other faults in force. */
  Runnable link(String from, String to, LinkRule rule) {
    String link = from + ">" + to;
    if (rule instanceof LinkRule.Reset) {
      world.link(from, to, rule);
      links.effect(link).ifPresent(inForce -> world.link(from, to, inForce));
      return NO_HEALING;
    }
    return links.add(
        link, rule, (old, now) -> world.link(from, to, now.orElse(new LinkRule.Pass())));
  }

  /**
   * @return restarts the node
   */
  Runnable outage(String node, Duration skipped) {
    Runnable restart = inject(node, ProcessFault.POWER_CUT);
    world.inject(node, new ClockJump(skipped));
    return restart;
  }

  /**
   * @return lets the clients continue, unless an overlapping idle period still holds
   */
  Runnable idle() {
    return switches.add("idle", true, (old, now) -> world.idle(now.isPresent()));
  }

  private Runnable once(String node, FaultAction action) {
    world.inject(node, action);
    return NO_HEALING;
  }

  private Runnable changeDisk(String node, DiskChange change) {
    if (change == DiskChange.OLD_DISK && !backedUp.contains(node)) {
      throw new WorldException(node + " has no backup: add an earlier 'backup-disk' for it");
    }
    Runnable restart = change.replacesDisk() ? inject(node, ProcessFault.CRASH) : NO_HEALING;
    try {
      world.inject(node, change);
    } catch (WorldException e) {
      restart.run();
      throw e;
    }
    if (change == DiskChange.BACKUP) {
      backedUp.add(node);
    }
    return restart;
  }

  private void changeProcess(String node, Optional<ProcessFault> old, Optional<ProcessFault> now) {
    if (now.isEmpty() || now.get() == ProcessFault.PAUSE) {
      old.ifPresent(fault -> world.apply(node, fault, false));
      now.ifPresent(pause -> world.inject(node, pause));
    } else if (old.isEmpty() || now.get().compareTo(old.get()) > 0) {
      world.inject(node, now.get());
    }
  }

  private static int severity(LinkRule rule) {
    return switch (rule) {
      case LinkRule.Pass pass -> 0;
      case LinkRule.Reset reset -> 0;
      case LinkRule.Slow slow -> 1;
      case LinkRule.Stall stall -> 2;
      case LinkRule.Drop drop -> 2;
      case LinkRule.Refuse refuse -> 2;
    };
  }
}
