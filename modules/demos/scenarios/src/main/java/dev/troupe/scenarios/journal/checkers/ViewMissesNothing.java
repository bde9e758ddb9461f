package dev.troupe.scenarios.journal.checkers;

import dev.troupe.checkers.CheckResult;
import dev.troupe.checkers.form.NamedChecker;
import dev.troupe.checkers.form.Sketch;
import dev.troupe.checkers.history.Call;
import dev.troupe.checkers.history.History;
import java.util.TreeMap;

/** Checks that a view has processed each note once and in order, from the first to its offset. */
public final class ViewMissesNothing extends NamedChecker {

  @Override
  public CheckResult check(History history) {
    var seen = new TreeMap<String, Long>();
    for (Call call : history.calls("viewed")) {
      var told = new NotesReport(call);
      if (told.last("notes").isEmpty()) {
        String story =
            "the view on %s processed the notes %s".formatted(told.node(), told.spans("notes"));
        return broken(story, new Sketch().culprit(call));
      }
      seen.put(told.node(), told.last("notes").getAsLong());
    }
    long notes = seen.values().stream().mapToLong(it -> it).sum();
    return seen.isEmpty()
        ? unknown("no view processed a note")
        : holds(notes, "%d views processed %d notes, each once and in order", seen.size(), notes);
  }
}
