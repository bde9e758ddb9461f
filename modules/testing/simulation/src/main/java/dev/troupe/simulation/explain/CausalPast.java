package dev.troupe.simulation.explain;

import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Lamport's happened-before relation among the actions of an application. An action depends on its
 * cause, and on everything that its actor has done or handled before, also on another node.
 *
 * <p>The actors of libraries, such as a saga's participant, serve unrelated requests one after
 * another. Their order is ignored, or else everything would depend on everything.
 */
final class CausalPast {

  private CausalPast() {}

  /**
   * Returns the given actions and all that happened before them.
   *
   * @param all the actions of the run, oldest first
   */
  static Set<Entry> of(Collection<Entry> ends, List<Entry> all) {
    Set<Entry> past = new LinkedHashSet<>(ends);
    Map<String, Long> latestAction = new HashMap<>(); // by actor; never iterated
    // The step that handled such a message is an action of its receiver.
    for (Entry end : ends) {
      if (end.wasHandledBy(Long.MAX_VALUE) && end.receiver() != null) {
        latestAction.merge(end.receiver().identity(), end.completedAt(), Math::max);
      }
    }
    for (Entry entry : all.reversed()) {
      if (past.contains(entry)
          || isOrdered(entry.actor)
              && entry.at.nanos() <= latestAction.getOrDefault(entry.actor.identity(), -1L)
          || isOrdered(entry.receiver())
              && entry.wasHandledBy(latestAction.getOrDefault(entry.receiver().identity(), -1L))) {
        past.add(entry);
        if (entry.cause != null) {
          past.add(entry.cause);
        }
        if (entry.actor != null) {
          latestAction.merge(entry.actor.identity(), entry.at.nanos(), Math::max);
        }
      }
    }
    return past;
  }

  private static boolean isOrdered(Actor actor) {
    return actor != null && !actor.isOfSystem();
  }
}
