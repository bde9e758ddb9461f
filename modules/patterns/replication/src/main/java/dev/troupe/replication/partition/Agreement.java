package dev.troupe.replication.partition;

import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.Consumer;

/**
 * A small linearizable map in which the nodes agree on the ring, such as the keys of a replicated
 * log. A store without one has a fixed ring.
 */
public interface Agreement {

  /**
   * Calls the listener with all entries, now and after each change, on any thread. It never passes
   * an older state after a newer one.
   */
  void watch(Consumer<SortedMap<String, String>> listener);

  /**
   * Writes all entries atomically if each key has its expected value, and otherwise nothing. The
   * outcome is visible only through {@link #watch}.
   *
   * @param expected empty for a key that must not exist
   * @param texts the new values of the same keys
   */
  void write(Map<String, Optional<String>> expected, Map<String, String> texts);
}
