package dev.troupe.membership.emergent;

import dev.troupe.core.node.NodeId;
import dev.troupe.membership.gossip.Entry;
import dev.troupe.membership.gossip.Gossip;
import dev.troupe.membership.gossip.Gossip.Changed;
import dev.troupe.membership.gossip.Gossip.Membership;
import dev.troupe.membership.gossip.Status;
import java.util.Comparator;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/** The members that are up, in join order. Not thread-safe. */
final class EmergentState {

  // Members that joined concurrently can have the same position. Their ids break the tie.
  private static final Comparator<Entry> OLDEST_FIRST =
      Comparator.comparingLong(Entry::joined).thenComparing(Entry::origin);

  private final SortedMap<NodeId, Entry> byNode = new TreeMap<>();
  private final SortedSet<Entry> byAge = new TreeSet<>(OLDEST_FIRST);

  void observe(Gossip.Event event) {
    switch (event) {
      case Membership membership -> membership.members().entries().forEach(this::place);
      case Changed(var entry) -> place(entry);
    }
  }

  private void place(Entry entry) {
    Entry former = byNode.remove(entry.origin());
    if (former != null) {
      byAge.remove(former);
    }
    if (entry.status() == Status.UP) {
      byNode.put(entry.origin(), entry);
      byAge.add(entry);
    }
  }

  /** Returns the oldest member that is up. */
  Optional<NodeId> leader() {
    return byAge.isEmpty() ? Optional.empty() : Optional.of(byAge.first().origin());
  }
}
