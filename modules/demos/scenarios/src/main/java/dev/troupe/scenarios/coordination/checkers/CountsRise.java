package dev.troupe.scenarios.coordination.checkers;

import dev.troupe.checkers.CheckResult;
import dev.troupe.checkers.form.Fields;
import dev.troupe.checkers.form.NamedChecker;
import dev.troupe.checkers.form.Sketch;
import dev.troupe.checkers.history.Call;
import dev.troupe.checkers.history.History;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Checks that an increment that starts after another was acknowledged returns a higher count, so
 * that none is lost or shared. Unknown without two such increments.
 */
public final class CountsRise extends NamedChecker {
  /** An increment, with its start and end in microseconds on the world's clock. */
  private record Addition(Call call, long begun, long done, long count) {
    static Addition of(Call call) {
      Fields told = CoordinationHistory.argument(call);
      long done = told.number("at");
      return new Addition(call, done - told.number("took"), done, told.number("count"));
    }
  }

  public CountsRise() {
    super("counts-rise");
  }

  @Override
  public CheckResult check(History history) {
    Map<String, List<Addition>> counters = new TreeMap<>();
    for (Call call : history.calls("counted")) {
      String counter = CoordinationHistory.argument(call).text("of");
      counters.computeIfAbsent(counter, any -> new ArrayList<>()).add(Addition.of(call));
    }
    int compared = 0;
    for (var counter : counters.entrySet()) {
      List<Addition> byEnd = new ArrayList<>(counter.getValue());
      byEnd.sort(Comparator.comparingLong(Addition::done));
      List<Addition> byBegin = new ArrayList<>(byEnd);
      byBegin.sort(Comparator.comparingLong(Addition::begun));
      Addition highest = null;
      int ended = 0;
      for (Addition next : byBegin) {
        while (byEnd.get(ended).done() < next.begun()) {
          Addition done = byEnd.get(ended++);
          highest = highest == null || done.count() > highest.count() ? done : highest;
        }
        if (highest != null && highest.count() >= next.count()) {
          return violation(counter.getKey(), highest, next);
        }
        compared += highest == null ? 0 : 1;
      }
    }
    return compared == 0
        ? unknown("no increment started after another was acknowledged")
        : holds("%d increments, each on top of the earlier ones".formatted(compared));
  }

  private CheckResult violation(String counter, Addition before, Addition after) {
    String story =
        "%s was at %d, but a later increment returned %d"
            .formatted(counter, before.count(), after.count());
    return broken(story, new Sketch().context(before.call()).culprit(after.call()));
  }
}
