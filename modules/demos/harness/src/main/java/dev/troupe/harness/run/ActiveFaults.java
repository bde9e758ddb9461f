package dev.troupe.harness.run;

import com.typesafe.config.Config;
import dev.troupe.harness.world.DiskChange;
import dev.troupe.harness.world.DiskCondition;
import dev.troupe.harness.world.LinkRule;
import dev.troupe.harness.world.UserCodeFault;
import dev.troupe.harness.world.World;
import dev.troupe.harness.world.WorldException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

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

  private enum Condition {
    RUNNING,
    PAUSED,
    DOWN,
    /** Down, and its machine has lost power. */
    POWERLESS
  }

  private record Wire(String from, String to) {}

  /** Not a record, because two equal faults must be distinguishable. */
  private static final class Hold<T> {
    final T what;

    Hold(T what) {
      this.what = what;
    }
  }

  private record FailingCode(String node, UserCodeFault fault) {}

  private final World world;
  private final Set<String> backedUp = new TreeSet<>();
  private final List<FailingCode> failingCode = new ArrayList<>();
  private int idlers;
  private final Map<String, List<Condition>> nodes = new LinkedHashMap<>();
  private final Map<Wire, List<Hold<LinkRule>>> wires = new LinkedHashMap<>();
  private final Map<String, List<Hold<Double>>> clocks = new LinkedHashMap<>();
  private final Map<String, List<Hold<DiskCondition>>> disks = new LinkedHashMap<>();

  ActiveFaults(World world) {
    this.world = world;
  }

  /**
   * @throws WorldException if the node cannot be paused; the fault is then not active
   */
  Runnable pause(String node) {
    return hold(node, Condition.PAUSED);
  }

  Runnable crash(String node) {
    return hold(node, Condition.DOWN);
  }

  Runnable cutPower(String node) {
    return hold(node, Condition.POWERLESS);
  }

  /** Needs no healing: the world restarts a node that exits. */
  Runnable leave(String node) {
    world.leave(node);
    return () -> {};
  }

  Runnable disk(String node, DiskCondition condition) {
    List<Hold<DiskCondition>> holds = disks.computeIfAbsent(node, any -> new ArrayList<>());
    var hold = new Hold<>(condition);
    diskChanged(node, holds, () -> holds.add(hold));
    return () -> diskChanged(node, holds, () -> holds.remove(hold));
  }

  /** Is never healed: the clock keeps its offset. */
  Runnable jump(String node, Duration by) {
    world.jumpClock(node, by);
    return () -> {};
  }

  Runnable drift(String node, double rate) {
    List<Hold<Double>> holds = clocks.computeIfAbsent(node, any -> new ArrayList<>());
    var hold = new Hold<>(rate);
    holds.add(hold);
    world.driftClocks(node, rate);
    return () -> {
      boolean counts = holds.getLast() == hold;
      holds.remove(hold);
      if (counts) {
        world.driftClocks(node, holds.isEmpty() ? 1 : holds.getLast().what);
      }
    };
  }

  /** A reset is instantaneous, and leaves the link's other faults in force. */
  Runnable link(String from, String to, LinkRule rule) {
    List<Hold<LinkRule>> holds =
        wires.computeIfAbsent(new Wire(from, to), any -> new ArrayList<>());
    if (rule instanceof LinkRule.Reset) {
      world.link(from, to, rule);
      if (!holds.isEmpty()) {
        world.link(from, to, inForce(holds));
      }
      return () -> {};
    }
    var hold = new Hold<>(rule);
    changed(from, to, holds, () -> holds.add(hold));
    return () -> changed(from, to, holds, () -> holds.remove(hold));
  }

  /**
   * @return restarts the node if its disk was replaced
   * @throws WorldException if the change is impossible; the node is then left running
   */
  Runnable changeDisk(String node, DiskChange change) {
    if (change == DiskChange.OLD_DISK && !backedUp.contains(node)) {
      throw new WorldException(node + " has no backup: add an earlier 'backup-disk' for it");
    }
    Runnable restart = change.replacesDisk() ? crash(node) : () -> {};
    try {
      world.changeDisk(node, change);
    } catch (WorldException e) {
      restart.run();
      throw e;
    }
    if (change == DiskChange.BACKUP) {
      backedUp.add(node);
    }
    return restart;
  }

  /**
   * @return restarts the node
   */
  Runnable reconfigure(String node, Config settings) {
    world.reconfigure(node, settings);
    return crash(node);
  }

  /**
   * @return restarts the node
   */
  Runnable outage(String node, Duration skipped) {
    Runnable restart = cutPower(node);
    world.jumpClock(node, skipped);
    return restart;
  }

  /**
   * @return heals it, unless an overlapping fault of the same kind still holds
   */
  Runnable failUserCode(String node, UserCodeFault fault) {
    var failing = new FailingCode(node, fault);
    world.failUserCode(node, fault, true);
    failingCode.add(failing);
    return () -> {
      failingCode.remove(failing);
      if (!failingCode.contains(failing)) {
        world.failUserCode(node, fault, false);
      }
    };
  }

  /**
   * @return lets the clients continue, unless an overlapping idle period still holds
   */
  Runnable idle() {
    if (idlers++ == 0) {
      world.idle(true);
    }
    return () -> {
      if (--idlers == 0) {
        world.idle(false);
      }
    };
  }

  private Runnable hold(String node, Condition condition) {
    List<Condition> holds = nodes.computeIfAbsent(node, any -> new ArrayList<>());
    try {
      changed(node, holds, () -> holds.add(condition));
    } catch (WorldException e) {
      holds.remove(condition);
      throw e;
    }
    return () -> changed(node, holds, () -> holds.remove(condition));
  }

  private void changed(String node, List<Condition> holds, Runnable change) {
    Condition before = worst(holds);
    change.run();
    Condition after = worst(holds);
    if (before == after) {
      return;
    }
    switch (after) {
      case POWERLESS -> world.cutPower(node);
      case DOWN -> {
        if (before != Condition.POWERLESS) {
          world.crash(node);
        }
      }
      case PAUSED -> {
        if (isDown(before)) {
          world.restart(node);
        }
        world.pause(node);
      }
      case RUNNING -> {
        if (isDown(before)) {
          world.restart(node);
        } else {
          world.resume(node);
        }
      }
    }
  }

  private static boolean isDown(Condition condition) {
    return condition.compareTo(Condition.DOWN) >= 0;
  }

  /** The conditions of overlapping disk faults are combined. */
  private void diskChanged(String node, List<Hold<DiskCondition>> holds, Runnable change) {
    DiskCondition before = sum(holds);
    change.run();
    DiskCondition after = sum(holds);
    if (!before.equals(after)) {
      world.disk(node, after);
    }
  }

  private static DiskCondition sum(List<Hold<DiskCondition>> holds) {
    return holds.stream().map(hold -> hold.what).reduce(DiskCondition.SOUND, DiskCondition::and);
  }

  private void changed(String from, String to, List<Hold<LinkRule>> holds, Runnable change) {
    LinkRule before = inForce(holds);
    change.run();
    LinkRule after = inForce(holds);
    if (!before.equals(after)) {
      world.link(from, to, after);
    }
  }

  private static Condition worst(List<Condition> holds) {
    return holds.stream().max(Condition::compareTo).orElse(Condition.RUNNING);
  }

  private static LinkRule inForce(List<Hold<LinkRule>> holds) {
    LinkRule worst = new LinkRule.Pass();
    for (Hold<LinkRule> hold : holds) {
      if (severity(hold.what) >= severity(worst)) {
        worst = hold.what;
      }
    }
    return worst;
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
