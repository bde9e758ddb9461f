package dev.troupe.time.version;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * A brute-force model of causal histories (Schwarz and Mattern 1994). A replica knows a growing set
 * of writes, and each write knows all writes in its past. The current writes are those in no known
 * write's past. Version vectors are a compact form of this.
 */
final class Histories {

  private final Map<Dot, Set<Dot>> pasts = new HashMap<>();

  /** What a replica, or a client after a read, knows. */
  record Known(Set<Dot> writes) {
    static final Known NOTHING = new Known(Set.of());

    Known and(Known other) {
      var union = new HashSet<>(writes);
      union.addAll(other.writes);
      return new Known(union);
    }
  }

  /** Applies a write with this dot, by a client that had seen {@code seen}, at a replica. */
  Known write(Known replica, Known seen, Dot dot) {
    if (pasts.put(dot, Set.copyOf(seen.writes())) != null) {
      throw new AssertionError(dot + " names two writes");
    }
    return replica.and(seen).and(new Known(Set.of(dot)));
  }

  List<Dot> current(Known known) {
    var current = new ArrayList<>(known.writes());
    known.writes().forEach(write -> current.removeAll(pasts.get(write)));
    current.sort(null);
    return current;
  }

  static Causality compare(Known one, Known other) {
    boolean all = one.writes().containsAll(other.writes());
    boolean allOfOne = other.writes().containsAll(one.writes());
    return all
        ? (allOfOne ? Causality.EQUAL : Causality.AFTER)
        : allOfOne ? Causality.BEFORE : Causality.CONCURRENT;
  }
}
