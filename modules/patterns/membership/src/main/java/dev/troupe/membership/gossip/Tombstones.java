package dev.troupe.membership.gossip;

import dev.troupe.core.node.NodeId;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The entries of departed members ("death certificates", Demers et al. 1987, §2). They are not part
 * of the compared views, and are sent only to peers that still list the member. Nodes can therefore
 * expire them at different times.
 */
final class Tombstones {

  private record Tombstone(Entry entry, long since) {}

  private final long kept;
  private final SortedMap<NodeId, Tombstone> tombstones = new TreeMap<>();

  /**
   * @param kept how long a tombstone is kept, in nanoseconds
   */
  Tombstones(long kept) {
    this.kept = kept;
  }

  void add(Entry entry, long now) {
    tombstones.put(entry.origin(), new Tombstone(entry, now));
  }

  void open(NodeId origin) {
    tombstones.remove(origin);
  }

  Optional<Entry> find(NodeId origin) {
    return Optional.ofNullable(tombstones.get(origin)).map(Tombstone::entry);
  }

  /** Removes the tombstones that have expired. */
  void purge(long now) {
    tombstones.values().removeIf(tombstone -> now - tombstone.since() > kept);
  }

  /** Returns the members that were marked as failed, and may not know it. */
  List<NodeId> down() {
    return tombstones.keySet().stream()
        .filter(it -> tombstones.get(it).entry().status() == Status.DOWN)
        .toList();
  }
}
