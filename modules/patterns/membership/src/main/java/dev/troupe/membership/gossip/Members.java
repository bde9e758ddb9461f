package dev.troupe.membership.gossip;

import dev.troupe.core.node.NodeId;
import dev.troupe.membership.gossip.Effect.Tell;
import java.util.List;
import java.util.Optional;

/** A member's table of all members, including itself, and the rule for merging into it. */
final class Members {

  private final NodeId self;
  private final Verifier verifier;
  private final Rumours rumours;
  private final EffectBuffer output;
  private final Tombstones tombstones;

  private Entry me;
  private View view;
  private long lastPosition;

  Members(
      Entry me,
      View known,
      GossipSettings settings,
      Verifier verifier,
      Rumours rumours,
      EffectBuffer output) {
    this.self = me.origin();
    this.verifier = verifier;
    this.rumours = rumours;
    this.output = output;
    this.tombstones = new Tombstones(settings.tombstoneTime().toNanos());
    this.me = me;
    this.view = known;
    Optional<Entry> former = known.find(self).filter(f -> !me.isNewerThan(f));
    if (former.isPresent() && former.get().incarnation() == me.incarnation()) {
      this.me = former.get(); // the same incarnation
      output.rise(me.incarnation());
    } else {
      write(former.map(f -> me.refuting(f.incarnation())).orElse(me));
    }
  }

  NodeId self() {
    return self;
  }

  View view() {
    return view;
  }

  Entry me() {
    return me;
  }

  /** Returns a member's entry or its tombstone. */
  Optional<Entry> find(NodeId origin) {
    return origin.equals(self)
        ? Optional.of(me)
        : view.find(origin).or(() -> tombstones.find(origin));
  }

  List<NodeId> failed() {
    return tombstones.down();
  }

  /** Returns the member's DOWN entry, if it has one. */
  Optional<Entry> failed(NodeId origin) {
    return tombstones.find(origin).filter(entry -> entry.status() == Status.DOWN);
  }

  /** Returns the highest join position that this incarnation has seen. */
  long lastPosition() {
    return lastPosition;
  }

  /**
   * The merge rule: the newer entry wins. The tombstone of an unknown member is ignored, because
   * the members that knew it will correct stale entries. An entry about this member that it did not
   * write counts as newer, so that it is refuted.
   *
   * @param known what {@link #find} returns for the entry's origin
   */
  boolean supersedes(Entry entry, Optional<Entry> known) {
    return known
        .map(
            mine -> entry.isNewerThan(mine) || (entry.origin().equals(self) && !entry.equals(mine)))
        .orElse(!entry.status().isGone());
  }

  /** Stores an entry of another member. */
  void accept(Entry entry, long now) {
    if (entry.status().isGone()) {
      tombstones.add(entry, now);
    } else {
      tombstones.open(entry.origin());
    }
    put(entry);
  }

  /** Publishes the next version of this member's own entry. */
  void write(Entry next) {
    me = verifier.sign(next);
    output.rise(me.incarnation());
    rumours.add(self);
    put(me);
  }

  private void put(Entry entry) {
    view = entry.status().isGone() ? view.without(entry.origin()) : view.with(entry);
    lastPosition = Math.max(lastPosition, entry.joined());
    output.add(new Tell(entry));
  }

  /** Purges expired tombstones, and signs this member's entry again before it looks stale. */
  void onRound(long now) {
    tombstones.purge(now);
    if (verifier.isToRenew(me) && me.status() != Status.LEFT) {
      write(me.again());
    }
  }
}
