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
    if (action instanceof Fault.OnNodes nodes) {
      actions.add(new Fault.OnNodes(LEADER, nodes.fault()));
    } else if (action instanceof Fault.Link(var from, var to, var rule)) {
      if (!to.equals(LEADER)) {
        actions.add(new Fault.Link(LEADER, to, rule));
      }
      if (!from.equals(LEADER)) {
        actions.add(new Fault.Link(from, LEADER, rule));
      }
    }
    actions.add(action);
    return List.copyOf(actions);
  }
}
