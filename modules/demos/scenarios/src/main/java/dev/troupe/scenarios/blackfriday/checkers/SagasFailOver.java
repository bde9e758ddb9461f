package dev.troupe.scenarios.blackfriday.checkers;

import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Checks that each saga that a crash interrupted has finished. It must finish on another node to
 * count, unless its own node was back before Pekko Cluster could remove it and move its shards.
 */
public final class SagasFailOver {
  public static final String NAME = "sagas-fail-over";

  /** Pekko's defaults: 5 s to detect a crash, 20 s to down the node, and a margin of 20 s. */
  private static final long FAILOVER = 45_000_000;

  private SagasFailOver() {}

  public static String check(Timeline run, List<AuditedCart> carts, Cases cases) {
    var endedOn = new TreeMap<String, String>();
    run.events("saga-ended").forEach(it -> endedOn.put(it.text("saga"), it.node()));
    int moved = 0;
    for (Crash crash : Crash.all(run)) {
      SortedMap<String, String> hosts = hostsOfUnfinishedSagas(run, crash.at());
      for (AuditedCart cart : carts) {
        String saga = "checkout:" + cart.name() + "/1";
        if (!crash.node().equals(hosts.get(saga))) {
          continue;
        }
        boolean hasMoved = !endedOn.getOrDefault(saga, crash.node()).equals(crash.node());
        if (cart.isFinished() && !hasMoved && crash.restart() >= crash.at() + FAILOVER) {
          cases.skip(1, "sagas that finished on the restarted node");
          continue;
        }
        moved += hasMoved ? 1 : 0;
        cases.check(
            cart.isFinished(),
            "%s crashed during the order of %s, whose state is '%s'",
            crash.node(),
            cart.name(),
            cart.state());
      }
    }
    return cases.summary(
        "interrupted sagas that finished: %d, on another node: %d".formatted(cases.count(), moved));
  }

  private static SortedMap<String, String> hostsOfUnfinishedSagas(Timeline run, long time) {
    var hosts = new TreeMap<String, String>();
    run.events("step-decided")
        .filter(it -> it.atMicros() <= time)
        .forEach(it -> hosts.put(it.text("saga"), it.node()));
    run.events("saga-ended")
        .filter(it -> it.atMicros() <= time)
        .forEach(it -> hosts.remove(it.text("saga")));
    return hosts;
  }
}
