package dev.troupe.scenarios.timeline;

import java.util.NavigableSet;
import java.util.TreeMap;

/** A state over time: each value applies from its time until the next. */
public final class StateOverTime<S> {

  private final TreeMap<Long, S> states = new TreeMap<>();

  StateOverTime(S atFirst) {
    states.put(Long.MIN_VALUE, atFirst);
  }

  void from(long time, S state) {
    states.put(time, state);
  }

  public S at(long time) {
    return states.floorEntry(time).getValue();
  }

  /** Returns the times of all changes, and the minimum value. */
  public NavigableSet<Long> times() {
    return states.navigableKeySet();
  }

  /** Returns when the state at this time began. */
  public long since(long time) {
    return states.floorKey(time);
  }
}
