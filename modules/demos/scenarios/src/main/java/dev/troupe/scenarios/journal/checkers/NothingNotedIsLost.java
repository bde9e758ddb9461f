package dev.troupe.scenarios.journal.checkers;

import dev.troupe.checkers.CheckResult;
import dev.troupe.checkers.form.NamedChecker;
import dev.troupe.checkers.form.Sketch;
import dev.troupe.checkers.history.Call;
import dev.troupe.checkers.history.History;
import java.util.OptionalLong;
import java.util.TreeMap;

/**
 * Checks that after each recovery and in each read, a node has every acknowledged note, once and in
 * order. Beyond those it may have only the batch in flight, and then all of it. Unknown if no node
 * was restarted.
 */
public final class NothingNotedIsLost extends NamedChecker {
  /** The size of a batch. The next batch is sent when this one is acknowledged. */
  public static final int AT_ONCE = 10;

  @Override
  public CheckResult check(History history) {
    var newest = new TreeMap<String, Call>(); // for each node, the event that has its latest note
    long starts = 0;
    for (Call call : history.calls()) {
      switch (call.function()) {
        case "noted" -> newest.put(new NotesReport(call).node(), call);
        case "looked", "recovered" -> {
          var told = new NotesReport(call);
          if (call.function().equals("looked") || told.text("book").equals("notes")) {
            Call before = newest.put(told.node(), call);
            if (before != null && !follows(told.last("notes"), last(before))) {
              String story =
                  "%s had acknowledged notes 1-%d, but later had %s"
                      .formatted(
                          told.node(),
                          last(before),
                          told.spans("notes").isEmpty() ? "none" : told.spans("notes"));
              return broken(story, new Sketch().context(before).culprit(call));
            }
            starts += before != null && call.function().equals("recovered") ? 1 : 0;
          }
        }
        default -> {}
      }
    }
    long notes = newest.values().stream().mapToLong(NothingNotedIsLost::last).sum();
    return starts == 0
        ? unknown("no node was restarted")
        : holds(notes, "%d notes survived %d recoveries", notes, starts);
  }

  private static boolean follows(OptionalLong now, long before) {
    return now.isPresent() && (now.getAsLong() == before || now.getAsLong() == before + AT_ONCE);
  }

  private static long last(Call call) {
    var told = new NotesReport(call);
    return call.function().equals("noted") ? told.number("to") : told.last("notes").orElse(0);
  }
}
