package dev.troupe.scenarios.clocks.checkers;

import dev.troupe.checkers.CheckResult;
import dev.troupe.checkers.form.Fields;
import dev.troupe.checkers.form.NamedChecker;
import dev.troupe.checkers.form.Sketch;
import dev.troupe.checkers.history.Call;
import dev.troupe.checkers.history.History;
import java.util.TreeMap;

/** Checks that each node's timestamps strictly increase, also across restarts. */
public final class DatesRise extends NamedChecker {

  @Override
  public CheckResult check(History history) {
    var last = new TreeMap<String, Call>();
    for (Call said : history.calls("said")) {
      Fields now = Fields.argument(said);
      Call before = last.put(now.text("node"), said);
      if (before != null && Fields.argument(before).number("date") >= now.number("date")) {
        String story = "the timestamps of %s did not increase".formatted(now.text("node"));
        return broken(story, new Sketch().context(before).culprit(said));
      }
    }
    int compared = history.calls("said").size() - last.size();
    return last.isEmpty()
        ? unknown("no messages were recorded")
        : holds(compared, "%d nodes, each with increasing timestamps", last.size());
  }
}
