package dev.troupe.scenarios.blackfriday.checkers;

import java.util.List;
import java.util.TreeMap;

/**
 * Checks that each saga that a crash interrupted has finished. Only one that finished on another
 * node shows a failover.
 */
public final class SagasFailOver {
  public static final String NAME = "sagas-fail-over";

  private SagasFailOver() {}

  public static String check(Timeline run, List<AuditedCart> carts, Cases cases) {
    var endedOn = new TreeMap<String, String>();
    run.events("saga-ended").forEach(it -> endedOn.put(it.text("saga"), it.node()));
    for (Crash crash : Crash.all(run)) {
      List<String> interrupted = interrupted(crash);
      for (AuditedCart cart : carts) {
        String saga = "checkout:" + cart.name() + "/1";
        if (!interrupted.contains(saga)) {
          continue;
        }
        if (cart.isFinished() && endedOn.getOrDefault(saga, crash.node()).equals(crash.node())) {
          cases.skip(1, "sagas that finished on the restarted node");
        } else {
          cases.check(
              cart.isFinished(),
              "%s crashed during the order of %s, whose state is '%s'",
              crash.node(),
              cart.name(),
              cart.state());
        }
      }
    }
    return cases.summary("interrupted sagas that finished on another node: " + cases.count());
  }

  private static List<String> interrupted(Crash crash) {
    Timeline run = crash.run();
    long time = crash.at();
    var hosts = new TreeMap<String, String>();
    run.events("step-decided")
        .filter(it -> it.atMicros() <= time)
        .forEach(it -> hosts.put(it.text("saga"), it.node()));
    run.events("saga-ended")
        .filter(it -> it.atMicros() <= time)
        .forEach(it -> hosts.remove(it.text("saga")));
    return hosts.keySet().stream().filter(it -> crash.node().equals(hosts.get(it))).toList();
  }
}
