package dev.troupe.scenarios.timeline;

import dev.troupe.checkers.form.Fields;
import dev.troupe.checkers.form.Sketch;
import dev.troupe.checkers.history.Call;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * A value that a node returned, with the operation's start and end in microseconds on the world's
 * clock.
 */
public record TimedValue(Call call, long start, long end, long value) {

  /** An operation, and the one with the highest value among those that ended before it started. */
  public record Succession(TimedValue earlier, TimedValue later) {

    /** Returns how much higher the later value is. */
    public long increase() {
      return later.value - earlier.value;
    }

    /** Returns a sketch that blames the later operation. */
    public Sketch sketch() {
      return new Sketch().context(earlier.call).culprit(later.call);
    }
  }

  /**
   * Pairs each operation that has a predecessor with it, in order of their start.
   *
   * @param calls events with the fields {@code at} and {@code took}
   * @param field the field that has the value
   */
  public static List<Succession> successions(List<Call> calls, String field) {
    var byEnd = new ArrayList<TimedValue>();
    for (Call call : calls) {
      var event = Fields.argument(call);
      long end = event.number("at");
      byEnd.add(new TimedValue(call, end - event.number("took"), end, event.number(field)));
    }
    byEnd.sort(Comparator.comparingLong(TimedValue::end));
    var byStart = new ArrayList<>(byEnd);
    byStart.sort(Comparator.comparingLong(TimedValue::start));
    var successions = new ArrayList<Succession>();
    TimedValue highest = null;
    int ended = 0;
    for (TimedValue next : byStart) {
      while (byEnd.get(ended).end < next.start) {
        TimedValue done = byEnd.get(ended++);
        highest = highest == null || done.value > highest.value ? done : highest;
      }
      if (highest != null) {
        successions.add(new Succession(highest, next));
      }
    }
    return successions;
  }
}
