package dev.troupe.scenarios.blackfriday.checkers;

import java.util.List;
import java.util.TreeMap;

/** Checks that each saga that a crash interrupted has finished. */
public final class SagasFailOver {
  public static final String NAME = "sagas-fail-over";

  private SagasFailOver() {}

  public static String check(Timeline run, List<AuditedCart> carts, Cases cases) {
    for (Crash crash : Crash.all(run)) {
      List<String> interrupted = interrupted(crash);
      for (AuditedCart cart : carts) {
        if (interrupted.contains("checkout:" + cart.name() + "/1")) {
          cases.check(
              cart.isFinished(),
              "%s crashed during the order of %s, whose state is '%s'",
              crash.node(),
              cart.name(),
              cart.state());
        }
      }
    }
    return cases.summary(
        "interrupted sagas that finished: %d, of them on another node: %d"
            .formatted(cases.count(), moved(run)));
  }

  /**
   * Counts the interrupted sagas that finished on another node. A node that is back before Pekko
   * Cluster has moved its shards gets them again.
   */
  public static long moved(Timeline run) {
    var endedOn = new TreeMap<String, String>();
    run.events("saga-ended").forEach(it -> endedOn.put(it.text("saga"), it.node()));
    long moved = 0;
    for (Crash crash : Crash.all(run)) {
      moved +=
          interrupted(crash).stream()
              .filter(it -> !endedOn.getOrDefault(it, crash.node()).equals(crash.node()))
              .count();
    }
    return moved;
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
