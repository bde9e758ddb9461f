package dev.troupe.transactions.saga;

import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The input of a function that builds a request.
 *
 * @param saga the saga's id, as participants see it
 * @param facts the data with which the saga was started
 * @param results the results of the steps so far, by step name
 */
public record Known(String saga, Facts facts, SortedMap<String, Facts> results) {

  public Known {
    results = Collections.unmodifiableSortedMap(new TreeMap<>(results));
  }

  /** Returns the data with which the saga was started; the same as {@link #facts}. */
  public Facts data() {
    return facts;
  }

  /** Returns the results of a step; empty unless it is known to have succeeded. */
  public Facts of(String step) {
    return results.getOrDefault(step, Facts.NONE);
  }
}
