package dev.troupe.scenarios.journal.checkers;

import dev.troupe.checkers.CheckResult;
import dev.troupe.checkers.form.NamedChecker;
import dev.troupe.checkers.form.Sketch;
import dev.troupe.checkers.history.Call;
import dev.troupe.checkers.history.History;
import java.time.Duration;
import java.util.TreeMap;

/**
 * Checks that the reader received each page once and in order, and by the end all pages that were
 * acknowledged at least ten seconds earlier. Unknown if it received nothing, or too few notes were
 * persisted.
 */
public final class EveryNoteIsTold extends NamedChecker {
  private static final long SOON = Duration.ofSeconds(10).toNanos() / 1000;

  @Override
  public CheckResult check(History history) {
    var told = new TreeMap<String, Long>();
    for (Call call : history.calls("told")) {
      var now = new NotesReport(call);
      if (now.last("pages").isEmpty()) {
        return violation(
            "from %s the reader received the pages %s"
                .formatted(now.text("of"), now.spans("pages")),
            call);
      }
      told.put(now.text("of"), now.last("pages").getAsLong());
    }
    long end =
        history.calls().stream().mapToLong(call -> new NotesReport(call).at()).max().orElse(0);
    var noted = new TreeMap<String, Call>();
    history.calls("noted").stream()
        .filter(call -> new NotesReport(call).at() < end - SOON)
        .forEach(call -> noted.put(new NotesReport(call).node(), call));
    for (Call call : noted.values()) {
      var there = new NotesReport(call);
      long last = NothingNotedIsLost.AT_ONCE * told.getOrDefault(there.node(), 0L);
      if (last < there.number("to")) {
        return violation(
            "%s had persisted notes 1-%d, but ten seconds later the reader had received only 1-%d"
                .formatted(there.node(), there.number("to"), last),
            call);
      }
    }
    long recent =
        history.calls("noted").stream()
            .filter(it -> new NotesReport(it).at() >= end - SOON)
            .count();
    return told.isEmpty() || noted.isEmpty()
        ? unknown("too few notes were persisted or delivered")
        : findings()
            .skip(recent, "deadlines of the pages of the last ten seconds")
            .elseHolds(
                noted.size(),
                "%d pages from %d nodes were delivered, each once and in order",
                told.values().stream().mapToLong(it -> it).sum(),
                told.size());
  }

  private CheckResult violation(String story, Call culprit) {
    return broken(story, new Sketch().culprit(culprit));
  }
}
