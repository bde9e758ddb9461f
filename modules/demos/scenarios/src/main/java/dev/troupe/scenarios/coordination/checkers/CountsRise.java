package dev.troupe.scenarios.coordination.checkers;

import dev.troupe.checkers.CheckResult;
import dev.troupe.checkers.form.Fields;
import dev.troupe.checkers.form.NamedChecker;
import dev.troupe.checkers.form.Values;
import dev.troupe.checkers.history.History;
import dev.troupe.scenarios.timeline.TimedValue;
import java.util.TreeSet;

/**
 * Checks that an increment that starts after another was acknowledged returns a higher count, so
 * that none is lost or shared. Unknown without two such increments.
 */
public final class CountsRise extends NamedChecker {

  @Override
  public CheckResult check(History history) {
    var counters = Values.grouped(history.calls("counted"), it -> Fields.argument(it).text("of"));
    int compared = 0;
    for (String counter : new TreeSet<>(counters.keySet())) {
      for (var pair : TimedValue.successions(counters.get(counter), "count")) {
        if (pair.increase() <= 0) {
          String story =
              "%s was at %d, but a later increment returned %d"
                  .formatted(counter, pair.earlier().value(), pair.later().value());
          return broken(story, pair.sketch());
        }
        compared++;
      }
    }
    return compared == 0
        ? unknown("no increment started after another was acknowledged")
        : holds(compared, "%d increments, each on top of the earlier ones", compared);
  }
}
