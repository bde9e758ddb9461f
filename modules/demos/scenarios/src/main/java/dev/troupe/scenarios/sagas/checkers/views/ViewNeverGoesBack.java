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
  public ViewNeverGoesBack() {
    super("view-never-goes-back");
  }

  @Override
  public CheckResult check(History history) {
    List<Call> reads = history.calls("report").stream().filter(Values::ok).toList();
    var ends = new TreeMap<Long, Call>();
    reads.forEach(read -> ends.put(read.endIndex(), read));
    var most =
        new TreeMap<Long, Call>(); // the reads that showed more than all earlier ones, by time
    for (var end : ends.entrySet()) {
      if (most.isEmpty() || events(end.getValue()) > events(most.lastEntry().getValue())) {
        most.put(end.getKey(), end.getValue());
      }
    }
    for (Call read : reads) {
      var before = most.lowerEntry(read.invocation().index());
      if (before != null && events(read) < events(before.getValue())) {
        String story =
            "a read showed %d events, but a later one only %d"
                .formatted(events(before.getValue()), events(read));
        return broken(story, new Sketch().context(before.getValue()).culprit(read));
      }
    }
    return most.size() < 2
        ? unknown("no read showed progress of the view")
        : holds(
            "%d reads, up to %d events"
                .formatted(reads.size(), events(most.lastEntry().getValue())));
  }

  private static long events(Call read) {
    var result = Values.result(read);
    return new Fields(result.index(), result.value(), "views").number("events");
  }
}
