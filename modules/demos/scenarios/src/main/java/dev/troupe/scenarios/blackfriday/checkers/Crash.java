package dev.troupe.scenarios.blackfriday.checkers;

import java.util.ArrayList;
import java.util.List;

/**
 * A crash of a node.
 *
 * @param observers the other nodes
 */
record Crash(Timeline run, String node, long at, List<String> observers) {

  static List<Crash> all(Timeline run) {
    var crashes = new ArrayList<Crash>();
    for (String node : run.nodes()) {
      var others = run.nodes().stream().filter(it -> !it.equals(node)).toList();
      run.deaths(node).forEach(at -> crashes.add(new Crash(run, node, at, others)));
    }
    return crashes;
  }

  /** Returns when the node was started again, or the maximum value. */
  long restart() {
    return run.starts(node).filter(it -> it >= at).findFirst().orElse(Long.MAX_VALUE);
  }

  /** Returns whether all nodes run at the end, so that each could see this one return. */
  boolean isHealed() {
    return run.isUp(node, Long.MAX_VALUE) && run.areWell(observers, Long.MAX_VALUE);
  }
}
