package dev.troupe.membership.gossip;

import dev.troupe.core.node.NodeId;
import dev.troupe.membership.gossip.Gossip.Exchange;
import java.util.ArrayList;
import java.util.List;

/** Builds an {@link Exchange} within a size limit. */
final class ExchangeBuilder {

  private static final int SMALLEST = 24;

  private final NodeId from;
  private final boolean opening;
  private final List<Entry> entries = new ArrayList<>();
  private final List<Range> ranges = new ArrayList<>();
  private final List<Listing> listings = new ArrayList<>();
  private final List<NodeId> wanted = new ArrayList<>();
  private int left;

  ExchangeBuilder(NodeId from, boolean opening, int limit) {
    this.from = from;
    this.opening = opening;
    this.left = limit - Sizes.blank(from);
  }

  private <T> boolean add(List<T> list, T part, int size) {
    boolean fits = size <= left;
    if (fits) {
      list.add(part);
      left -= size;
    }
    return fits;
  }

  /** Adds the entry if it fits, and returns whether it did. */
  boolean add(Entry entry) {
    return add(entries, entry, Sizes.of(entry));
  }

  boolean add(Range range) {
    return add(ranges, range, Sizes.of(range));
  }

  boolean add(Listing listing) {
    return add(listings, listing, Sizes.of(listing));
  }

  boolean want(NodeId origin) {
    return add(wanted, origin, Sizes.of(origin));
  }

  /** Returns whether even the smallest entry no longer fits, so that callers can stop early. */
  boolean isFull() {
    return left < SMALLEST;
  }

  boolean isBlank() {
    return entries.isEmpty() && ranges.isEmpty() && listings.isEmpty() && wanted.isEmpty();
  }

  Exchange exchange() {
    return new Exchange(
        from,
        opening,
        List.copyOf(entries),
        List.copyOf(ranges),
        List.copyOf(listings),
        List.copyOf(wanted));
  }
}
