package dev.troupe.scenarios.sagas.checkers.views;

import dev.troupe.checkers.CheckResult;
import dev.troupe.checkers.form.Fields;
import dev.troupe.checkers.form.NamedChecker;
import dev.troupe.checkers.form.Sketch;
import dev.troupe.checkers.form.Values;
import dev.troupe.checkers.history.Call;
import dev.troupe.checkers.history.History;
import java.util.List;
import java.util.TreeMap;

/** Checks that a read of the view includes everything that any earlier read showed. */
public final class ViewNeverGoesBack extends NamedChecker {

  @Override
  public CheckResult check(History history) {
    List<Call> reads = Values.succeeded(history, "report");
    var max =
        new TreeMap<Long, Call>(); // the reads that showed more than all earlier ones, by time
    for (Call read : Values.byCompletion(history, "report").toList()) {
      if (max.isEmpty() || events(read) > events(max.lastEntry().getValue())) {
        max.put(read.endIndex(), read);
      }
    }
    for (Call read : reads) {
      var before = max.lowerEntry(read.invocation().index());
      if (before != null && events(read) < events(before.getValue())) {
        String story =
            "a read showed %d events, but a later one only %d"
                .formatted(events(before.getValue()), events(read));
        return broken(story, new Sketch().context(before.getValue()).culprit(read));
      }
    }
    return max.size() < 2
        ? unknown("no read showed progress of the view")
        : holds(
            reads.size(),
            "%d reads, up to %d events",
            reads.size(),
            events(max.lastEntry().getValue()));
  }

  private static long events(Call read) {
    return Fields.result(read).number("events");
  }
}
