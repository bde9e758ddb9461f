package dev.troupe.scenarios.blackfriday.checkers;

import dev.troupe.checkers.CheckResult;
import dev.troupe.checkers.form.Findings;
import dev.troupe.checkers.history.History;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Checks that each saga that a crash interrupted has finished. Only one that finished on another
 * node shows a failover.
 */
public final class SagasFailOver {
  public static final String NAME = "sagas-fail-over";

  private SagasFailOver() {}

  public static CheckResult check(History history, List<AuditedCart> carts) {
    var findings = new Findings(NAME);
    var endedOn = new TreeMap<String, String>();
    Crash.events(history, "saga-ended")
        .forEach(it -> endedOn.put(it.text("saga"), it.text("node")));
    int checked = 0;
    for (Crash crash : Crash.all(history)) {
      SortedMap<String, String> hosts = hostsOfUnfinishedSagas(history, crash.at());
      for (AuditedCart cart : carts) {
        String saga = "checkout:" + cart.name() + "/1";
        if (!crash.node().equals(hosts.get(saga))) {
          continue;
        }
        if (!cart.isFinished()) {
          findings.add(
              "%s crashed during the order of %s, whose state is '%s'",
              crash.node(), cart.name(), cart.state());
        } else if (!endedOn.getOrDefault(saga, crash.node()).equals(crash.node())) {
          checked++;
        } else {
          findings.skip(1, "sagas that finished on the restarted node");
        }
      }
    }
    return findings.elseHolds(
        checked, "interrupted sagas that finished on another node: %d", checked);
  }

  private static SortedMap<String, String> hostsOfUnfinishedSagas(History history, long time) {
    var hosts = new TreeMap<String, String>();
    Crash.events(history, "step-decided")
        .filter(it -> it.number("at") <= time)
        .forEach(it -> hosts.put(it.text("saga"), it.text("node")));
    Crash.events(history, "saga-ended")
        .filter(it -> it.number("at") <= time)
        .forEach(it -> hosts.remove(it.text("saga")));
    return hosts;
  }
}
