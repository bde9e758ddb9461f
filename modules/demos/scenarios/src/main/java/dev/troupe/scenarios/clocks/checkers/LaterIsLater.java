package dev.troupe.scenarios.clocks.checkers;

import dev.troupe.checkers.CheckResult;
import dev.troupe.checkers.form.Fields;
import dev.troupe.checkers.form.NamedChecker;
import dev.troupe.checkers.form.Sketch;
import dev.troupe.checkers.history.Call;
import dev.troupe.checkers.history.History;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * Checks external consistency: a write that begins after another has completed gets a later
 * timestamp, on any node. Unknown without two such writes.
 */
public final class LaterIsLater extends NamedChecker {
  /** A write's start and end on the world's clock, and its timestamp, in microseconds. */
  private record Write(Call call, long begun, long done, long date) {
    static Write of(Call call) {
      Fields written = TimestampHistory.of(call);
      long done = written.number("at");
      return new Write(call, done - written.number("took"), done, written.number("date"));
    }
  }

  public LaterIsLater() {
    super("later-is-later");
  }

  @Override
  public CheckResult check(History history) {
    List<Write> byBegin = writes(history, Comparator.comparingLong(Write::begun));
    List<Write> byEnd = writes(history, Comparator.comparingLong(Write::done));
    Write latest = null;
    int ended = 0;
    int compared = 0;
    for (Write write : byBegin) {
      while (byEnd.get(ended).done() < write.begun()) {
        Write done = byEnd.get(ended++);
        latest = latest == null || done.date() > latest.date() ? done : latest;
      }
      if (latest == null) {
        continue;
      }
      compared++;
      if (latest.date() >= write.date()) {
        String story =
            "a write began %d µs after another had completed, but its timestamp is %d µs earlier"
                .formatted(write.begun() - latest.done(), latest.date() - write.date());
        return broken(story, new Sketch().context(latest.call()).culprit(write.call()));
      }
    }
    return compared == 0
        ? unknown("no write began after another had completed")
        : holds("%d writes, each timestamped after all completed ones".formatted(compared));
  }

  private static List<Write> writes(History history, Comparator<Write> order) {
    var writes = new ArrayList<Write>();
    history.calls("written").forEach(call -> writes.add(Write.of(call)));
    writes.sort(order);
    return writes;
  }
}
