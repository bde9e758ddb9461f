package dev.troupe.scenarios.dating.checkers;

import dev.troupe.checkers.CheckResult;
import dev.troupe.checkers.Checker;
import dev.troupe.checkers.form.Fields;
import dev.troupe.checkers.form.Sketch;
import dev.troupe.checkers.history.Call;
import dev.troupe.checkers.history.History;
import java.util.List;
import java.util.TreeMap;

/** Checks that each node's timestamps strictly increase, also across restarts. */
public final class DatesRise implements Checker {
  public static final String NAME = "dates-rise";

  @Override
  public String name() {
    return NAME;
  }

  @Override
  public CheckResult check(History history) {
    var last = new TreeMap<String, Call>();
    for (Call said : history.calls("said")) {
      Fields now = Dated.of(said);
      Call before = last.put(now.text("node"), said);
      if (before != null && Dated.of(before).number("date") >= now.number("date")) {
        String story = "the timestamps of %s did not increase".formatted(now.text("node"));
        return CheckResult.broken(NAME, story, List.of(story))
            .shownBy(new Sketch().context(before).culprit(said).draw(story));
      }
    }
    return last.isEmpty()
        ? CheckResult.unknown(NAME, "no messages were recorded")
        : CheckResult.holds(
            NAME, "%d nodes, each with increasing timestamps".formatted(last.size()));
  }
}
