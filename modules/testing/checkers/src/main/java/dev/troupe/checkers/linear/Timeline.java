package dev.troupe.checkers.linear;

import java.util.Arrays;
import java.util.List;

/**
 * The invocations and returns of known calls, as a linked list from which a call is removed and
 * restored in constant time (Wing and Gong, 1993; Knuth's dancing links). Only calls invoked before
 * the first remaining return may be linearized next.
 *
 * <p>Events are numbered from 1; 0 is the end.
 */
final class Timeline {
  static final int END = 0;

  private final int[] callOf;
  private final int[] eventOfInvoke;
  private final int[] eventOfReturn;
  private final int[] invokedBefore;
  private final boolean[] returns;
  private final int[] next;
  private final int[] previous;

  /**
   * @param calls known calls, in invocation order
   */
  Timeline(List<Attempt> calls) {
    int events = 2 * calls.size();
    long[] order = new long[events];
    for (int i = 0; i < calls.size(); i++) {
      order[2 * i] = (long) calls.get(i).invoked() << 32 | i << 1;
      order[2 * i + 1] = (long) calls.get(i).ended() << 32 | i << 1 | 1;
    }
    Arrays.sort(order);
    callOf = new int[events + 1];
    returns = new boolean[events + 1];
    invokedBefore = new int[events + 1];
    eventOfInvoke = new int[calls.size()];
    eventOfReturn = new int[calls.size()];
    next = new int[events + 1];
    previous = new int[events + 1];
    for (int event = 1; event <= events; event++) {
      int code = (int) order[event - 1];
      callOf[event] = code >> 1;
      returns[event] = (code & 1) == 1;
      (returns[event] ? eventOfReturn : eventOfInvoke)[code >> 1] = event;
      invokedBefore[event] = invokedBefore[event - 1] + (returns[event - 1] || event == 1 ? 0 : 1);
      previous[event] = event - 1;
      next[event - 1] = event;
    }
    previous[END] = events;
  }

  /** Returns the number of events, including removed ones. */
  int events() {
    return 2 * eventOfInvoke.length;
  }

  /** Returns the first remaining event, or {@link #END}. */
  int first() {
    return next[END];
  }

  int after(int event) {
    return next[event];
  }

  /** Returns whether this event is a call that may come next, given that all earlier ones may. */
  boolean mayComeNext(int event) {
    return event != END && !returns[event];
  }

  int call(int event) {
    return callOf[event];
  }

  /** Returns the first remaining return, or {@link #END}. */
  int wall() {
    int event = first();
    while (mayComeNext(event)) {
      event = after(event);
    }
    return event;
  }

  /** Returns the number of calls invoked before this event. */
  int invokedBefore(int event) {
    return invokedBefore[event];
  }

  boolean returnsBefore(int call, int other) {
    return eventOfReturn[call] < eventOfReturn[other];
  }

  /** Removes the events of a call that has been linearized. */
  void lift(int call) {
    unlink(eventOfInvoke[call]);
    unlink(eventOfReturn[call]);
  }

  /** Undoes the most recent {@link #lift}. */
  void putBack(int call) {
    relink(eventOfReturn[call]);
    relink(eventOfInvoke[call]);
  }

  private void unlink(int event) {
    next[previous[event]] = next[event];
    previous[next[event]] = previous[event];
  }

  private void relink(int event) {
    next[previous[event]] = event;
    previous[next[event]] = event;
  }
}
