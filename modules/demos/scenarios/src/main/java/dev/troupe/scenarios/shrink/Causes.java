package dev.troupe.scenarios.shrink;

import dev.troupe.harness.script.Fault;
import dev.troupe.harness.script.Target;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;

/**
 * Replaces a fault's time by a trace point. {@code pause leader when batch-half-sent} shows the
 * cause that {@code pause node-2 at 3183ms} hides, and hits its window whatever else is removed.
 */
final class Causes {

  private static final Target LEADER = new Target.Role("leader");

  private Causes() {}

  /**
   * Returns the fault with each trace point as its trigger, aimed at the leader if there is one and
   * at its original target. Returns none if the fault already has a trace point.
   */
  static List<Fault> of(Fault fault, List<String> tracePoints, boolean led) {
    var causes = new ArrayList<Fault>();
    if (fault.trigger() instanceof Fault.At) {
      for (String point : tracePoints) {
        for (Fault.Action action : led ? ofLeader(fault.action()) : List.of(fault.action())) {
          causes.add(new Fault(new Fault.When(point, 1), action, fault.lasts(), fault.line()));
        }
      }
    }
    return causes;
  }

  private static List<Fault.Action> ofLeader(Fault.Action action) {
    var actions = new LinkedHashSet<Fault.Action>();
    switch (action) {
      case Fault.Pause pause -> actions.add(new Fault.Pause(LEADER));
      case Fault.Crash crash -> actions.add(new Fault.Crash(LEADER));
      case Fault.PowerCut cut -> actions.add(new Fault.PowerCut(LEADER));
      case Fault.Leave leave -> actions.add(new Fault.Leave(LEADER));
      case Fault.Disk disk -> actions.add(new Fault.Disk(LEADER, disk.condition()));
      case Fault.ChangeDisk disk -> actions.add(new Fault.ChangeDisk(LEADER, disk.change()));
      case Fault.Reconfigure restart ->
          actions.add(new Fault.Reconfigure(LEADER, restart.settings()));
      case Fault.FailUserCode code -> actions.add(new Fault.FailUserCode(LEADER, code.fault()));
      case Fault.Roll roll -> {}
      case Fault.Outage outage -> {}
      case Fault.Idle idle -> {}
      case Fault.Jump jump -> actions.add(new Fault.Jump(LEADER, jump.by()));
      case Fault.Drift drift -> actions.add(new Fault.Drift(LEADER, drift.rate()));
      case Fault.Link(var from, var to, var rule) -> {
        if (!to.equals(LEADER)) {
          actions.add(new Fault.Link(LEADER, to, rule));
        }
        if (!from.equals(LEADER)) {
          actions.add(new Fault.Link(from, LEADER, rule));
        }
      }
    }
    actions.add(action);
    return List.copyOf(actions);
  }
}
