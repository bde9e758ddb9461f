package dev.troupe.scenarios.timeline;

import java.util.NavigableSet;
import java.util.TreeMap;

/** A state over time: each value applies from its time until the next. */
public final class StateOverTime<S> {

  private final TreeMap<Long, S> states = new TreeMap<>();

  StateOverTime(S atFirst) {
    states.put(Long.MIN_VALUE, atFirst);
  }

  void from(long moment, S state) {
    states.put(moment, state);
  }

  public S at(long moment) {
    return states.floorEntry(moment).getValue();
  }

  /** Returns the times of all changes, and the minimum value. */
  public NavigableSet<Long> moments() {
    return states.navigableKeySet();
  }

  /** Returns when the state at this time began. */
  public long since(long moment) {
    return states.floorKey(moment);
  }
}
