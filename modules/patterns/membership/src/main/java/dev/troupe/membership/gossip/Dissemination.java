package dev.troupe.membership.gossip;

import dev.troupe.core.node.NodeId;
import dev.troupe.membership.gossip.Gossip.Exchange;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;

/**
 * Spreads entries in two ways (Demers et al. 1987). An update becomes a rumour, which is pushed at
 * once to a few random members, who do the same (§1.4). That is fast, but may miss a member. So in
 * every round, this member also compares its view with those of a few others (anti-entropy, §1.3).
 *
 * <p>While nothing changes and all views agree, the member is idle: it compares with only one
 * other, and only in every second period.
 */
final class Dissemination {

  /** Pushes are at least a tenth of a period apart, so that a burst of updates shares messages. */
  private static final int PUSHES_PER_PERIOD = 10;

  private static final int PERIODS_UNTIL_IDLE = 10;

  private final NodeId self;
  private final GossipSettings settings;
  private final long period;
  private final Members members;
  private final FormerMembers former;
  private final Rumours rumours;
  private final Suspicions suspicions;
  private final Verifier verifier;
  private final EffectBuffer output;

  private long roundAt;
  private long idleAt;
  private long earliestPushAt;
  private long pushAt = GossipState.NEVER;
  private boolean hasPushedThisRound;
  private int turn;

  /** The member from which the latest rumour came. A push does not go back to it. */
  private NodeId source;

  Dissemination(
      GossipSettings settings,
      Members members,
      FormerMembers former,
      Rumours rumours,
      Suspicions suspicions,
      Verifier verifier,
      EffectBuffer output,
      long now,
      RandomGenerator random) {
    this.self = members.self();
    this.settings = settings;
    this.period = settings.period().toNanos();
    this.members = members;
    this.former = former;
    this.rumours = rumours;
    this.suspicions = suspicions;
    this.verifier = verifier;
    this.output = output;
    this.roundAt = now + random.nextLong(period);
    this.earliestPushAt = now;
    this.idleAt = now;
    this.source = self;
    scheduleNewRumours(now);
  }

  // Pushes

  /** Schedules a push if a rumour has been added since the last call. */
  void scheduleNewRumours(long now) {
    if (rumours.takeIsNew()) {
      pushAt = Math.min(pushAt, Math.max(now, earliestPushAt));
      stayActive(now);
    }
  }

  long pushAt() {
    return pushAt;
  }

  /** Pushes the rumours. If the budget is running low, they wait for the next round instead. */
  void push(long now, RandomGenerator random) {
    List<NodeId> excluded = view().size() > 2 ? List.of(self, source) : List.of(self);
    source = self;
    pushAt = GossipState.NEVER;
    if (rumours.isEmpty() || !output.hasAmpleBudget(now)) {
      return;
    }
    List<NodeId> partners = PeerSelector.draw(view(), settings.fanOut(), excluded, random);
    for (int i = 0; i < partners.size(); i++) {
      var builder = new ExchangeBuilder(self, true, output.openingLimit(partners.size() - i, now));
      if (builder.add(view().range()) && addRumours(builder, List.of())) {
        output.send(partners.get(i), builder.exchange(), now);
        hasPushedThisRound = true;
        earliestPushAt = now + period / PUSHES_PER_PERIOD;
        pushAt = rumours.isEmpty() ? GossipState.NEVER : earliestPushAt;
      }
    }
  }

  /**
   * Adds rumours to a message, and returns whether there were any.
   *
   * @param received the entries that the peer has sent; it either has our version of those or gets
   *     it in the reply
   */
  private boolean addRumours(ExchangeBuilder builder, List<Entry> received) {
    int transmissions = transmissions();
    boolean isAnyAdded = false;
    List<NodeId> known = received.stream().map(Entry::origin).toList();
    for (NodeId origin : transmissions > 0 ? rumours.hot() : List.<NodeId>of()) {
      if (builder.isFull()) {
        break;
      }
      Optional<Entry> entry = known.contains(origin) ? Optional.empty() : members.find(origin);
      if (entry.isPresent() && builder.add(entry.get())) {
        rumours.told(origin, transmissions);
        isAnyAdded = true;
      }
    }
    return isAnyAdded;
  }

  /** Returns how many times a rumour is sent. */
  private int transmissions() {
    return (int) Math.ceil(settings.hotness() * Math.log(view().size() + 1) / Math.log(2));
  }

  // Rounds

  long roundAt() {
    return roundAt;
  }

  void onRound(long now, RandomGenerator random) {
    boolean isIdle = now >= idleAt && view().size() > 1 && members.me().status() == Status.UP;
    double jitter = settings.jitter() * (2 * random.nextDouble() - 1);
    roundAt = now + (long) ((isIdle ? 2 : 1) * period * (1 + jitter));
    // A push compares views too.
    int fanOut = hasPushedThisRound ? 0 : isIdle ? 1 : settings.fanOut();
    hasPushedThisRound = false;
    List<NodeId> partners = PeerSelector.draw(view(), fanOut, List.of(self), random);
    partners.addAll(lostMembers(random));
    for (int i = 0; i < partners.size(); i++) {
      open(partners.get(i), output.openingLimit(partners.size() - i, now), now);
    }
  }

  private void stayActive(long now) {
    if (now >= idleAt) {
      roundAt = Math.min(roundAt, now + period);
    }
    idleAt = now + PERIODS_UNTIL_IDLE * period;
  }

  /**
   * Occasionally picks a member that is not in the view, because a partition may have healed. A
   * member that knows no other tries one in every round, if several share that load.
   */
  private List<NodeId> lostMembers(RandomGenerator random) {
    List<NodeId> lost = new ArrayList<>(members.failed());
    for (NodeId contact : settings.contacts()) {
      if (!contact.equals(self) && view().find(contact).isEmpty() && !lost.contains(contact)) {
        lost.add(contact);
      }
    }
    List<NodeId> picked = new ArrayList<>();
    boolean isAlone = view().size() == 1 && lost.size() > 1;
    if (!lost.isEmpty() && (random.nextInt(view().size() + lost.size()) < lost.size() || isAlone)) {
      picked.add(lost.get(random.nextInt(lost.size())));
    }
    former.next(view().size() == 1, settings.fanOut()).stream()
        .filter(it -> !lost.contains(it))
        .forEach(picked::add);
    return picked;
  }

  private void open(NodeId partner, int limit, long now) {
    var builder = new ExchangeBuilder(self, true, limit);
    if (builder.add(view().range())) {
      members.failed(partner).ifPresent(builder::add); // if it is alive, it must get to refute
      addRumours(builder, List.of());
      output.send(partner, builder.exchange(), now);
    } else {
      output.withhold();
    }
  }

  // Receiving

  /** Merges the entries of one step of an exchange, and replies unless the views now agree. */
  void onExchange(Exchange exchange, long now) {
    List<Entry> newer = merge(exchange, now);
    boolean differs = !exchange.ranges().contains(view().range());
    if (differs) {
      stayActive(now);
    }
    var comparison = new Comparison(view(), members::find, settings);
    newer.forEach(comparison::owe);
    exchange.wanted().forEach(origin -> members.find(origin).ifPresent(comparison::owe));
    exchange.listings().forEach(comparison::compare);

    // Our rumours may be the whole difference, and are cheaper than comparing ranges.
    var reply = new ExchangeBuilder(self, false, output.limit(now));
    if (!(exchange.opening()
        && differs
        && reply.add(view().range())
        && addRumours(reply, exchange.entries()))) {
      reply = new ExchangeBuilder(self, false, output.limit(now));
      comparison.compare(exchange.ranges(), turn++);
    }
    comparison.answer(reply);
    if (!reply.isBlank()) {
      output.send(exchange.from(), reply.exchange(), now);
    }
  }

  /** Merges the received entries, and returns those of ours that are newer. */
  private List<Entry> merge(Exchange exchange, long now) {
    // Results of a comparison are not spread, because most members have them, and a new member
    // would spend a minute relaying them (§1.5).
    boolean areRumours = exchange.carriesRumours();
    List<Entry> newer = new ArrayList<>();
    for (Entry entry : exchange.entries()) {
      Optional<Entry> known = members.find(entry.origin());
      boolean isDuplicate = known.filter(entry::saysTheSameAs).isPresent();
      if (areRumours && isDuplicate) {
        rumours.told(entry.origin(), transmissions()); // it is spreading without our help
      }
      if (known.isPresent() && known.get().isNewerThan(entry)) {
        newer.add(known.get());
      } else if (members.supersedes(entry, known)
          && !suspicions.isPending(entry)
          && isAuthentic(entry, known, exchange.from(), now)) {
        if (areRumours && !isDuplicate && isWorthSpreading(entry, known, now)) {
          rumours.add(entry.origin());
          source = exchange.from();
        }
        suspicions.onEntry(entry, now);
      }
    }
    return newer;
  }

  private boolean isAuthentic(Entry entry, Optional<Entry> known, NodeId from, long now) {
    Optional<Refusal> refusal = verifier.refuse(entry, known, view(), suspicions::holds);
    refusal.ifPresent(reason -> output.refuse(reason, from, entry.origin(), now));
    return refusal.isEmpty();
  }

  /**
   * A verdict is spread only once this member has confirmed it. Accusations beyond the number
   * needed for a verdict change nothing, and in a mass failure they would be most of the traffic.
   */
  private boolean isWorthSpreading(Entry entry, Optional<Entry> known, long now) {
    if (known.filter(entry::differsInAccusationsOnly).isEmpty()) {
      return entry.status() != Status.DOWN;
    }
    List<Accusation> before = known.get().accusations();
    List<Accusation> after = entry.accusations();
    return after.stream().anyMatch(it -> !before.contains(it) && suspicions.isNeeded(it, now))
        || before.stream().anyMatch(it -> !after.contains(it) && suspicions.isCurrent(it));
  }

  private View view() {
    return members.view();
  }
}
