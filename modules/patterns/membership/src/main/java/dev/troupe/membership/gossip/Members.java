package dev.troupe.membership.gossip;

import dev.troupe.core.node.NodeId;
import dev.troupe.membership.gossip.Effect.Report;
import dev.troupe.membership.gossip.Effect.Tell;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;

/** A member's table of all members, including itself, with the rules for merging and failing. */
final class Members {

  /**
   * The maximum number of a member's accusations, which keeps its entry small in a mass failure.
   */
  static final int MAX_ACCUSED = 16;

  private final NodeId self;
  private final GossipSettings settings;
  private final EffectBuffer output;
  private final Tombstones tombstones;
  private final Suspicions suspicions;
  private final Verifier verifier;
  private final Rumours rumours = new Rumours();

  /** By member, the first of the probes that it has failed since it was last heard of. */
  private final SortedMap<NodeId, Long> silentSince = new TreeMap<>();

  private Entry me;
  private View view;
  private long lastPosition;

  Members(
      Entry me, View known, GossipSettings settings, Signer signer, EffectBuffer output, long now) {
    this.self = me.origin();
    this.settings = settings;
    this.output = output;
    this.tombstones = new Tombstones(settings.tombstoneTime().toNanos());
    this.suspicions = new Suspicions(settings.accusationWindow().toNanos());
    this.verifier = new Verifier(settings, signer);
    this.me = me;
    this.view = known;
    Optional<Entry> former = known.find(self).filter(f -> !me.isNewerThan(f));
    if (former.isPresent() && former.get().incarnation() == me.incarnation()) {
      this.me = former.get(); // the same incarnation
      output.rise(me.incarnation());
    } else {
      write(former.map(f -> me.refuting(f.incarnation())).orElse(me), now);
    }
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

  List<NodeId> suspects(long now) {
    return suspicions.accused().stream()
        .filter(accused -> view.find(accused).isPresent())
        .filter(accused -> !against(view.find(accused).get(), now).isEmpty())
        .toList();
  }

  /** Returns the highest join position that this incarnation has seen. */
  long lastPosition() {
    return lastPosition;
  }

  /** Returns a join position after this one and all known members, saturating at the maximum. */
  long positionAfter(long position) {
    long last = view.entries().stream().mapToLong(Entry::joined).reduce(position, Math::max);
    return Math.min(last, Long.MAX_VALUE - 1) + 1;
  }

  /** Publishes the next version of this member's own entry. */
  void write(Entry next, long now) {
    Entry before = me;
    me = verifier.sign(next);
    suspicions.heard(before.accusations(), me, now);
    output.rise(me.incarnation());
    rumours.add(self);
    put(me);
  }

  /** Switches keys and signs this member's entry again, so that others keep accepting it. */
  void use(Signer signer, long now) {
    verifier.use(signer);
    write(me.accusing(me.accusations().stream().map(verifier::sign).toList()), now);
  }

  private void put(Entry entry) {
    view = entry.status().isGone() ? view.without(entry.origin()) : view.with(entry);
    lastPosition = Math.max(lastPosition, entry.joined());
    output.add(new Tell(entry));
  }

  /**
   * Merges received entries.
   *
   * @param from the sender
   * @param hot whether the entries are rumours, which this member then spreads too. Results of a
   *     comparison are not spread, because most members have them, and a new member would spend a
   *     minute relaying them (Demers et al. 1987, §1.5)
   * @return our entries that are newer than the received ones
   */
  List<Entry> merge(List<Entry> entries, NodeId from, boolean hot, long now) {
    List<Entry> newer = new ArrayList<>();
    for (Entry entry : entries) {
      Optional<Entry> known = find(entry.origin());
      boolean same = known.filter(entry::saysTheSameAs).isPresent();
      if (hot && same) {
        rumours.told(entry.origin(), enough()); // it is spreading without our help
      }
      if (known.isPresent() && known.get().isNewerThan(entry)) {
        newer.add(known.get());
      } else if (changes(entry, known) && isBelieved(entry, known, from, now)) {
        hear(entry, hot && !same && isNews(entry, known, now), now);
      }
    }
    return newer;
  }

  /**
   * Ignores the tombstone of an unknown member; members that knew it will correct stale entries.
   */
  private boolean changes(Entry entry, Optional<Entry> known) {
    return known
        .map(mine -> entry.isNewerThan(mine) || entry.origin().equals(self) && !entry.equals(mine))
        .orElse(!entry.status().isGone());
  }

  private boolean isBelieved(Entry entry, Optional<Entry> known, NodeId from, long now) {
    Optional<Refusal> refusal = verifier.refuse(entry, known, view, suspicions::holds);
    refusal.ifPresent(reason -> output.refuse(reason, from, entry.origin(), now));
    return refusal.isEmpty();
  }

  private void hear(Entry entry, boolean hot, long now) {
    if (!entry.origin().equals(self)) {
      if (hot) {
        rumours.add(entry.origin());
      }
      accept(entry, now);
    } else if (me.status() != Status.LEFT) {
      refute(entry.incarnation(), self, now); // an earlier incarnation, or a false failure
    }
  }

  private void accept(Entry entry, long now) {
    List<Accusation> before = view.find(entry.origin()).map(Entry::accusations).orElse(List.of());
    silentSince.remove(entry.origin());
    if (entry.status().isGone()) {
      tombstones.add(entry, now);
    } else {
      tombstones.open(entry.origin());
    }
    put(entry);
    suspicions.heard(before, entry, now);
    if (entry.accuses(self, me.incarnation()) && me.status() != Status.LEFT) {
      refute(me.incarnation(), entry.origin(), now);
    }
  }

  /** SWIM §4.2: only the accused itself raises its incarnation. */
  private void refute(long incarnation, NodeId said, long now) {
    write(me.refuting(incarnation), now);
    output.add(new Report("refuted", "incarnation", me.incarnation(), "said", said.name()));
  }

  // Accusations

  void accuse(Accusation accusation, long now) {
    if (isCurrent(accusation)) {
      silentSince.putIfAbsent(accusation.accused(), now);
    }
    if (isNeeded(accusation, now)
        && !me.accuses(accusation.accused(), accusation.incarnation())
        && current().size() < MAX_ACCUSED) {
      List<Accusation> standing = current();
      standing.add(verifier.sign(accusation));
      write(me.accusing(standing), now);
      output.add(new Report("member-suspected", "member", accusation.accused().name()));
    }
  }

  /** Withdraws our accusations of a member that has proved to be alive. */
  void withdraw(NodeId accused, long now) {
    silentSince.remove(accused);
    if (!me.accusations().isEmpty()) {
      retract(own -> own.accused().equals(accused), now);
    }
  }

  private void retract(Predicate<Accusation> which, long now) {
    List<Accusation> current = current();
    if (current.removeIf(which)) {
      write(me.accusing(current), now);
    }
  }

  /**
   * Returns our accusations that can still count. An accusation of a departed or restarted member
   * is void. It is dropped lazily with the next update, because every update is gossiped to all.
   */
  private List<Accusation> current() {
    List<Accusation> current = new ArrayList<>(me.accusations());
    current.removeIf(own -> !isCurrent(own));
    return current;
  }

  /**
   * Returns whether the entry should be spread as a rumour. Accusations beyond the number needed to
   * fail a member change nothing, and in a mass failure they would be most of the traffic.
   */
  private boolean isNews(Entry entry, Optional<Entry> known, long now) {
    if (known.filter(entry::differsInAccusationsOnly).isEmpty()) {
      return true;
    }
    List<Accusation> before = known.get().accusations();
    return entry.accusations().stream().anyMatch(a -> !before.contains(a) && isNeeded(a, now))
        || before.stream().anyMatch(a -> !entry.accusations().contains(a) && isCurrent(a));
  }

  private boolean isCurrent(Accusation accusation) {
    return view.find(accusation.accused()).filter(accusation::isOf).isPresent();
  }

  private boolean isNeeded(Accusation accusation, long now) {
    return isCurrent(accusation)
        && suspicions.against(accusation.accused(), accusation.incarnation(), now).size()
            < settings.accusers();
  }

  private List<Accusation> against(Entry accused, long now) {
    return suspicions.against(accused.origin(), accused.incarnation(), now);
  }

  /** Runs the periodic work: purges tombstones, renews our entry, and fails proven suspects. */
  void sweep(long now) {
    tombstones.purge(now);
    if (verifier.isToRenew(me) && me.status() != Status.LEFT) {
      write(me.again(), now);
    }
    retract(own -> isOld(own, now), now);
    for (NodeId accused : suspicions.accused()) {
      view.find(accused)
          .filter(entry -> !accused.equals(self) && isProven(entry, now))
          .ifPresent(entry -> fail(entry, now));
    }
  }

  private boolean isOld(Accusation own, long now) {
    return !suspicions.against(own.accused(), own.incarnation(), now).contains(own);
  }

  private boolean isProven(Entry accused, long now) {
    int needed = Math.max(1, Math.min(settings.accusers(), possibleAccusers(accused, now)));
    long since = suspicions.since(accused.origin(), accused.incarnation(), now);
    List<Accusation> evidence = evidence(accused, now);
    return evidence.size() >= needed
        && now - since >= settings.suspicionTime().toNanos()
        && verifier.convinces(accused.origin(), evidence, view);
  }

  /**
   * A small cluster can be left with too few accusers, and would then keep the lost members
   * forever. So after a long silence, those that still respond suffice.
   */
  private int possibleAccusers(Entry accused, long now) {
    long longAgo = now - 2 * settings.accusationWindow().toNanos();
    Predicate<Long> isLong = since -> since - longAgo <= 0;
    boolean isLost =
        Optional.ofNullable(silentSince.get(accused.origin())).filter(isLong).isPresent();
    return isLost && view.size() < 2 * settings.accusers()
        ? view.size() - (int) silentSince.values().stream().filter(isLong).count()
        : view.size() - 1;
  }

  /** Returns only as many accusations as are needed, because they are gossiped to all members. */
  private List<Accusation> evidence(Entry accused, long now) {
    List<Accusation> all = against(accused, now);
    return all.subList(0, Math.min(all.size(), settings.accusers()));
  }

  private void fail(Entry entry, long now) {
    List<Accusation> evidence = evidence(entry, now);
    rumours.add(entry.origin());
    accept(entry.down(evidence), now);
    output.add(
        new Report("member-failed", "member", entry.origin().name(), "accusers", evidence.size()));
  }

  // Rumours

  /** Returns how many times a rumour is sent. */
  private int enough() {
    return (int) Math.ceil(settings.hotness() * Math.log(view.size() + 1) / Math.log(2));
  }

  /**
   * Adds rumours to a message.
   *
   * @param told the entries that the receiver sent; it either has our version of those or gets it
   *     in the reply
   * @return whether any rumour was added
   */
  boolean spread(ExchangeBuilder builder, List<Entry> told) {
    int enough = enough();
    boolean some = false;
    List<NodeId> known = told.stream().map(Entry::origin).toList();
    for (NodeId origin : enough > 0 ? rumours.hot() : List.<NodeId>of()) {
      if (builder.isFull()) {
        break;
      }
      Optional<Entry> entry = known.contains(origin) ? Optional.empty() : find(origin);
      if (entry.isPresent() && builder.add(entry.get())) {
        rumours.told(origin, enough);
        some = true;
      }
    }
    return some;
  }
}
