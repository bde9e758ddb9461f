package dev.troupe.coordination;

import java.util.ArrayList;
import java.util.List;
import org.apiguardian.api.API;
import org.pcollections.PSortedMap;
import org.pcollections.TreePMap;

/**
 * Deadlines in log time. Immutable. They are rounded up, so that one log entry handles those that
 * are close together.
 *
 * @param at the names that are due at each time; the boolean is unused
 */
@API(status = API.Status.INTERNAL)
public record Timetable(PSortedMap<Long, PSortedMap<String, Boolean>> at) {

  private static final long STEP = 50;

  public static final Timetable EMPTY = new Timetable(TreePMap.empty());

  /** Rounds a time up to a multiple of 50 ms. */
  public static long rounded(long time) {
    return Math.ceilDiv(time, STEP) * STEP;
  }

  /** Adds a deadline, which must be {@link #rounded}. */
  public Timetable plus(long time, String what) {
    return new Timetable(at.plus(time, at.getOrDefault(time, TreePMap.empty()).plus(what, true)));
  }

  /** Removes a deadline, given the time with which it was added. */
  public Timetable minus(long time, String what) {
    var there = at.get(time);
    if (there == null) {
      return this;
    }
    var left = there.minus(what);
    return new Timetable(left.isEmpty() ? at.minus(time) : at.plus(time, left));
  }

  /** Returns the names that are due by the given time, earliest first. */
  public List<String> dueAt(long time) {
    var due = new ArrayList<String>();
    at.headMap(time, true).values().forEach(there -> due.addAll(there.keySet()));
    return due;
  }

  public long next() {
    return at.isEmpty() ? Long.MAX_VALUE : at.firstKey();
  }
}
