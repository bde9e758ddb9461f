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

  private record Place(long joined, NodeId node) {}

  // Members that joined concurrently can have the same position. Their ids break the tie.
  private static final Comparator<Place> OLDEST_FIRST =
      Comparator.comparingLong(Place::joined).thenComparing(Place::node);

  private final SortedMap<NodeId, Place> places = new TreeMap<>();
  private final SortedSet<Place> byAge = new TreeSet<>(OLDEST_FIRST);

  void observe(Gossip.Event event) {
    switch (event) {
      case Membership membership -> membership.members().entries().forEach(this::place);
      case Changed(var entry) -> place(entry);
    }
  }

  private void place(Entry entry) {
    Place former = places.remove(entry.origin());
    if (former != null) {
      byAge.remove(former);
    }
    if (entry.status() == Status.UP) {
      var place = new Place(entry.joined(), entry.origin());
      places.put(entry.origin(), place);
      byAge.add(place);
    }
  }

  /** Returns the oldest member that is up. */
  Optional<NodeId> leader() {
    return byAge.isEmpty() ? Optional.empty() : Optional.of(byAge.first().node());
  }
}
