package dev.troupe.scenarios.journal.checkers;

import dev.troupe.checkers.CheckResult;
import dev.troupe.checkers.form.NamedChecker;
import dev.troupe.checkers.form.Sketch;
import dev.troupe.checkers.history.Call;
import dev.troupe.checkers.history.History;

/**
 * Checks that a recovery replays at most 50 events, however long the history. Unknown unless one
 * recovered ten times as many notes.
 */
public final class StartsStayShort extends NamedChecker {
  private static final long MAX_REPLAYED = 50;
  private static final long LONG = 10 * MAX_REPLAYED;

  @Override
  public CheckResult check(History history) {
    long longest = 0;
    long max = 0;
    for (Call call : history.calls("recovered")) {
      var told = new NotesReport(call);
      long notes = told.last("notes").orElse(0);
      long replayed = told.number("replayed");
      if (replayed > MAX_REPLAYED) {
        String story =
            "%s replayed %d events to recover its %d notes".formatted(told.node(), replayed, notes);
        return broken(story, new Sketch().culprit(call));
      }
      longest = Math.max(longest, notes);
      max = Math.max(max, replayed);
    }
    String detail =
        "recovery replayed at most %d events, for up to %d notes".formatted(max, longest);
    return longest < LONG
        ? unknown("%s; the check needs %d notes", detail, LONG)
        : holds(history.calls("recovered").size(), detail);
  }
}
