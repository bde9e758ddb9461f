package dev.troupe.membership.gossip;

import dev.troupe.core.node.NodeId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * An index of the accusations in all entries by accused member, with the time at which this node
 * first received each.
 */
final class Accusations {

  private record Charge(Accusation accusation, long since) {}

  private final long window;
  private final SortedMap<NodeId, SortedMap<NodeId, Charge>> byAccused = new TreeMap<>();

  /**
   * Creates an empty index.
   *
   * @param window how long an accusation is valid, in nanoseconds
   */
  Accusations(long window) {
    this.window = window;
  }

  /** Processes an accuser's new entry. Accusations that it no longer contains are withdrawn. */
  void update(List<Accusation> before, Entry entry, long now) {
    List<Accusation> standing = entry.status().isGone() ? List.of() : entry.accusations();
    for (Accusation old : before) {
      if (entry.status().isGone() || !entry.accuses(old.accused(), old.incarnation())) {
        withdraw(old);
      }
    }
    for (Accusation accusation : standing) {
      var charges = byAccused.computeIfAbsent(accusation.accused(), accused -> new TreeMap<>());
      Charge known = charges.get(accusation.accuser());
      boolean same = known != null && known.accusation().incarnation() == accusation.incarnation();
      charges.put(accusation.accuser(), new Charge(accusation, same ? known.since() : now));
    }
    if (entry.status().isGone()) {
      byAccused.remove(entry.origin());
    }
  }

  /** Returns whether exactly this accusation has been received. */
  boolean holds(Accusation accusation) {
    var charges = byAccused.get(accusation.accused());
    Charge known = charges == null ? null : charges.get(accusation.accuser());
    return known != null && known.accusation().equals(accusation);
  }

  private void withdraw(Accusation old) {
    var charges = byAccused.get(old.accused());
    if (charges != null) {
      charges.remove(old.accuser());
      if (charges.isEmpty()) {
        byAccused.remove(old.accused());
      }
    }
  }

  boolean isAccused(NodeId member) {
    return byAccused.containsKey(member);
  }

  List<NodeId> accused() {
    return new ArrayList<>(byAccused.keySet());
  }

  /** Returns the unexpired accusations against this incarnation, one per accuser. */
  List<Accusation> against(NodeId accused, long incarnation, long now) {
    return valid(accused, incarnation, now).map(Charge::accusation).toList();
  }

  /** Returns when the oldest valid accusation was received, or {@code now} if there is none. */
  long since(NodeId accused, long incarnation, long now) {
    return valid(accused, incarnation, now).mapToLong(Charge::since).reduce(now, Math::min);
  }

  private Stream<Charge> valid(NodeId accused, long incarnation, long now) {
    return byAccused.getOrDefault(accused, Collections.emptySortedMap()).values().stream()
        .filter(it -> it.accusation().incarnation() == incarnation && now - it.since() <= window);
  }
}
