package dev.troupe.membership.gossip;

import dev.troupe.core.node.NodeId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * Finds the differences between two views, without state between messages. Ranges that differ are
 * split, small ranges are listed, and each side sends the listed entries for which it has the newer
 * version (range-based reconciliation, Meyer 2023; per-origin versions, van Renesse et al. 2008,
 * §3).
 */
final class Comparison {

  // If not all entries fit, the oldest members go first, because most other entries refer to them.
  // They are preceded by the member with the last join position, so that a new member takes a
  // position after it. Later exchanges send the rest.
  private static final Comparator<Entry> OLDEST_FIRST =
      Comparator.comparingLong(Entry::incarnation).thenComparing(Entry::origin);

  /** An estimate. */
  private static final int RANGE_BYTES = 16;

  private static final Comparator<Entry> LAST_PLACE =
      Comparator.comparingLong(Entry::joined).thenComparing(Entry::origin);

  private final View view;
  private final Function<NodeId, Optional<Entry>> known;
  private final int listed;
  private final int maxRanges;
  private final List<Entry> owed = new ArrayList<>();
  private final List<NodeId> wanted = new ArrayList<>();
  private final List<Range> ranges = new ArrayList<>();
  private final List<Listing> listings = new ArrayList<>();

  /**
   * @param known looks up entries, including tombstones, which are not in the view
   * @param settings gives the largest range that is listed, and the message size, an eighth of
   *     which may be used for ranges
   */
  Comparison(View view, Function<NodeId, Optional<Entry>> known, GossipSettings settings) {
    this.view = view;
    this.known = known;
    this.listed = settings.listed();
    this.maxRanges = settings.messageLimit() / (8 * RANGE_BYTES);
  }

  /** Queues an entry that the peer requested or has in an older version. */
  void owe(Entry entry) {
    owed.add(entry);
  }

  /**
   * Compares the peer's range digests with ours. If many differ, only a few are split and the rest
   * wait for later exchanges; otherwise the budget would run out before any is resolved.
   *
   * @param turn rotates the starting range, so that no range starves
   */
  void compare(List<Range> theirs, int turn) {
    for (int i = 0; i < theirs.size(); i++) {
      compare(theirs.get(Math.floorMod(turn + i, theirs.size())));
    }
  }

  private void compare(Range theirs) {
    Range mine = view.range(theirs.depth(), theirs.prefix());
    if (mine.equals(theirs)) {
      return;
    }
    if (mine.size() <= listed || !View.isSplittable(mine)) {
      listings.add(listing(mine));
    } else if (theirs.size() <= listed) {
      ranges.add(mine); // the peer's listing will be shorter
    } else if (ranges.size() < maxRanges) {
      ranges.addAll(view.split(mine.depth(), mine.prefix()));
    }
  }

  private Listing listing(Range range) {
    var stamps = view.entries(range.depth(), range.prefix()).stream().map(Stamp::of).toList();
    return new Listing(range.depth(), range.prefix(), stamps);
  }

  /** Compares the peer's complete listing of a range with our entries. */
  void compare(Listing theirs) {
    List<NodeId> listedOrigins = new ArrayList<>();
    for (Stamp stamp : theirs.stamps()) {
      listedOrigins.add(stamp.origin());
      Optional<Entry> mine = known.apply(stamp.origin());
      if (mine.isEmpty() || stamp.isNewerThan(mine.get())) {
        wanted.add(stamp.origin());
      } else if (stamp.isOlderThan(mine.get())) {
        owed.add(mine.get());
      }
    }
    for (Entry entry : view.entries(theirs.depth(), theirs.prefix())) {
      if (!listedOrigins.contains(entry.origin())) {
        owed.add(entry);
      }
    }
  }

  /** Adds the results to the reply, as far as they fit. */
  void answer(ExchangeBuilder builder) {
    wanted.forEach(builder::want);
    owed.sort(OLDEST_FIRST);
    owed.stream().max(LAST_PLACE).ifPresent(last -> owed.addFirst(owed.remove(owed.indexOf(last))));
    for (Entry entry : owed) {
      if (!builder.add(entry)) {
        break;
      }
    }
    listings.forEach(builder::add);
    ranges.forEach(builder::add);
  }
}
