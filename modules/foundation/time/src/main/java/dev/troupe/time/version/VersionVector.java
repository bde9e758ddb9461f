package dev.troupe.time.version;

import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * A set of observed writes, given as the highest counter seen from each replica. A read returns it
 * as the causal context, and the following write passes it back.
 *
 * @param counters at least 1 for each replica; an absent replica has counter 0
 */
public record VersionVector(SortedMap<String, Long> counters) {

  /** The vector that covers no writes. */
  public static final VersionVector EMPTY = new VersionVector(new TreeMap<>());

  /**
   * @throws IllegalArgumentException if a replica name is invalid or a counter is below 1
   */
  public VersionVector {
    counters = Collections.unmodifiableSortedMap(new TreeMap<>(counters));
    counters.forEach(Dot::new); // validates each entry
  }

  /** Returns the replica's counter, or 0 if it is absent. */
  public long counter(String replica) {
    return counters.getOrDefault(replica, 0L);
  }

  /** Returns whether this vector includes the dot. */
  public boolean covers(Dot dot) {
    return dot.counter() <= counter(dot.replica());
  }

  /** Returns this vector, extended to cover the dot and all earlier dots of its replica. */
  public VersionVector with(Dot dot) {
    if (covers(dot)) {
      return this;
    }
    var more = new TreeMap<>(counters);
    more.put(dot.replica(), dot.counter());
    return new VersionVector(more);
  }

  /** Returns the union (pointwise maximum). Commutative, associative and idempotent. */
  public VersionVector join(VersionVector other) {
    if (contains(other)) {
      return this;
    }
    if (other.contains(this)) {
      return other;
    }
    var joined = new TreeMap<>(counters);
    other.counters.forEach((replica, counter) -> joined.merge(replica, counter, Math::max));
    return new VersionVector(joined);
  }

  /** Returns the intersection (pointwise minimum). Commutative, associative and idempotent. */
  public VersionVector meet(VersionVector other) {
    var met = new TreeMap<String, Long>();
    counters.forEach(
        (replica, counter) -> {
          long both = Math.min(counter, other.counter(replica));
          if (both > 0) {
            met.put(replica, both);
          }
        });
    return new VersionVector(met);
  }

  /** Returns the causal relation of this vector to the other. */
  public Causality compare(VersionVector other) {
    boolean all = contains(other);
    boolean allOfThis = other.contains(this);
    if (all) {
      return allOfThis ? Causality.EQUAL : Causality.AFTER;
    }
    return allOfThis ? Causality.BEFORE : Causality.CONCURRENT;
  }

  private boolean contains(VersionVector other) {
    for (var entry : other.counters.entrySet()) { // hot path, so no stream
      if (entry.getValue() > counter(entry.getKey())) {
        return false;
      }
    }
    return true;
  }

  /**
   * Returns a string such as {@code n1=3,n2=5}, which {@link #parse} reads; empty for no writes.
   */
  public String text() {
    return counters.entrySet().stream()
        .map(entry -> entry.getKey() + "=" + entry.getValue())
        .collect(Collectors.joining(","));
  }

  /**
   * Parses the output of {@link #text}.
   *
   * @throws IllegalArgumentException naming the invalid entry
   */
  public static VersionVector parse(String text) {
    var counters = new TreeMap<String, Long>();
    for (String part : text.isBlank() ? new String[0] : text.strip().split(",", -1)) {
      int sign = part.indexOf('=');
      try {
        var dot = new Dot(part.substring(0, sign), Long.parseLong(part.substring(sign + 1)));
        counters.merge(dot.replica(), dot.counter(), Math::max);
      } catch (IllegalArgumentException | StringIndexOutOfBoundsException e) {
        throw new IllegalArgumentException(
            "'"
                + part
                + "' is not a valid context entry: pass the context returned by a read, such as n1=3,n2=5",
            e);
      }
    }
    return new VersionVector(counters);
  }

  @Override
  public String toString() {
    return "{" + text() + "}";
  }
}
