package dev.troupe.simulation;

import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** Counts the runs of a {@link Sweep} in which each named situation was reached. */
public final class Coverage {

  private final Map<String, Integer> runs = new TreeMap<>();
  private int seeds;

  Coverage() {}

  void add(Set<String> reached) {
    seeds++;
    reached.forEach(name -> runs.merge(name, 1, Integer::sum));
  }

  /** Returns the number of runs so far. */
  public int seeds() {
    return seeds;
  }

  /** Returns the number of runs that reached this situation at least once. */
  public int reachedIn(String name) {
    return runs.getOrDefault(name, 0);
  }

  /** Returns one line per situation, such as {@code overlap: 17 of 150 seeds}. */
  @Override
  public String toString() {
    StringBuilder text = new StringBuilder();
    runs.forEach((name, in) -> text.append("%s: %d of %d seeds%n".formatted(name, in, seeds)));
    return text.toString();
  }
}
