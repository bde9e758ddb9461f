package dev.troupe.membership.gossip;

import dev.troupe.core.node.NodeId;
import dev.troupe.membership.gossip.Effect.Depart;
import dev.troupe.membership.gossip.Gossip.Alive;
import dev.troupe.membership.gossip.Gossip.Exchange;
import dev.troupe.membership.gossip.Gossip.PeerMessage;
import dev.troupe.membership.gossip.Gossip.Plain;
import dev.troupe.membership.gossip.Gossip.Probe;
import dev.troupe.membership.gossip.Gossip.ProbeFor;
import dev.troupe.membership.gossip.Gossip.Traffic;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apiguardian.api.API;

/**
 * The protocol state of a gossip member. It has no clock or randomness of its own: callers pass the
 * time, in nanoseconds of one monotonic clock, and a generator. Not thread-safe.
 */
@API(status = API.Status.INTERNAL)
public final class GossipState {

  private final NodeId self;
  private final GossipSettings settings;
  private final MessageAuthenticator authenticator;
  private final Members members;
  private final Prober prober;
  private final EffectBuffer output;
  private final long startedAt;
  private final FormerMembers former = new FormerMembers();
  private long formerPosition;
  private Signer signer;
  private long gossipAt;
  private long leftAt;
  private int turn;

  /**
   * Creates a starting member.
   *
   * @param signer signs and verifies
   * @param incarnation should be higher than all earlier incarnations of this node
   * @param known members that are already known; usually none
   */
  public GossipState(
      NodeId self,
      GossipSettings settings,
      Signer signer,
      long incarnation,
      Profile profile,
      View known,
      long now,
      RandomGenerator random) {
    this.self = self;
    this.settings = settings;
    this.signer = signer;
    this.authenticator = new MessageAuthenticator(self, signer);
    this.output = new EffectBuffer(settings, authenticator, now);
    Entry first = Entry.joining(self, incarnation, profile);
    this.members = new Members(first, known, settings, signer, output, now);
    this.prober = new Prober(self, settings, now, random);
    this.startedAt = now;
    this.gossipAt = now + random.nextLong(settings.period().toNanos());
  }

  /** Returns when {@link #wakeup} must be called next. */
  public long wakeAt() {
    return Math.min(gossipAt, prober.dueAt());
  }

  /** Returns this node's view of the members. */
  public View view() {
    return members.view();
  }

  /** Returns the members against which there is a valid accusation. */
  public List<NodeId> suspects(long now) {
    return members.suspects(now);
  }

  /** Returns this member's own entry. */
  public Entry me() {
    return members.me();
  }

  /** Returns the traffic counters since the start. */
  public Traffic traffic() {
    return output.traffic();
  }

  /** Runs the probe and the gossip round, if they are due. */
  public List<Effect> wakeup(long now, RandomGenerator random) {
    if (now >= prober.dueAt()) {
      prober
          .step(now, random, view(), signer.signs(), (to, what) -> output.send(to, what, now))
          .ifPresent(accusation -> members.accuse(accusation, now));
    }
    if (now >= gossipAt) {
      double early = settings.jitter() * (2 * random.nextDouble() - 1);
      gossipAt = now + (long) (settings.period().toNanos() * (1 + early));
      members.sweep(now);
      former.purge(it -> members.find(it).isPresent(), now);
      output.report(now);
      live(now);
      List<NodeId> partners = partners(random);
      for (int i = 0; i < partners.size(); i++) {
        open(partners.get(i), output.openingLimit(partners.size() - i, now), now);
      }
    }
    return output.take();
  }

  /** Replaces this member's profile. */
  public List<Effect> describe(Profile profile, long now) {
    members.write(me().with(profile), now);
    return output.take();
  }

  /** Starts to leave the cluster. */
  public List<Effect> leave(long now) {
    if (me().status() == Status.UP || me().status() == Status.JOINING) {
      members.write(me().with(Status.LEAVING, me().joined()), now);
      leftAt = now + 2 * settings.period().toNanos();
    }
    return output.take();
  }

  /** Switches to other keys. */
  public List<Effect> use(Signer other, long now) {
    signer = other;
    authenticator.use(other);
    members.use(other, now);
    return output.take();
  }

  public List<Effect> receive(PeerMessage message, long now) {
    authenticator
        .check(message)
        .ifPresentOrElse(
            reason -> output.refuse(reason, message.from(), message.from(), now),
            () -> hear(message.plain(), now));
    return output.take();
  }

  private void hear(Plain message, long now) {
    members.withdraw(message.from(), now); // any message proves that its sender is alive
    switch (message) {
      case Exchange exchange -> answer(exchange, now);
      case Probe probe -> output.send(probe.from(), here(probe), now);
      case ProbeFor asked ->
          output.send(asked.target(), new Probe(self, asked.from(), asked.number()), now);
      case Alive alive when alive.asker().equals(self) -> hearOf(alive, now);
      case Alive alive -> output.send(alive.asker(), alive.by(self), now);
    }
  }

  // Probes

  /** Creates the reply to a probe. A reply that a proxy will forward is signed. */
  private Alive here(Probe probe) {
    var alive = new Alive(self, self, probe.asker(), probe.number());
    return signer.signs() && !probe.from().equals(probe.asker())
        ? alive.signed(signer.sign(Statement.answer(alive)))
        : alive;
  }

  private void hearOf(Alive alive, long now) {
    Optional<Refusal> refusal = Optional.empty();
    if (signer.signs() && !alive.from().equals(alive.target())) {
      if (!prober.awaits(alive.target(), alive.number())) {
        return; // too late to be worth verifying
      }
      refusal = signer.check(alive.target(), Statement.answer(alive), alive.signature());
    }
    refusal.ifPresentOrElse(
        reason -> output.refuse(reason, alive.from(), alive.target(), now),
        () -> {
          prober.alive(alive.target(), alive.number());
          members.withdraw(alive.target(), now);
        });
  }

  // Lifecycle

  /** Applies what earlier incarnations have stored. With a slow disk, that is after joining. */
  List<Effect> recover(Remembered stored, long now) {
    former.add(stored.members(), now + settings.tombstoneTime().toNanos());
    formerPosition = stored.lastPosition();
    if (me().incarnation() <= stored.incarnation()) {
      members.write(me().refuting(stored.incarnation()), now);
    }
    if (me().status() == Status.UP && me().joined() <= formerPosition) {
      members.write(me().with(Status.UP, members.positionAfter(formerPosition)), now);
    }
    return output.take();
  }

  /**
   * Returns what to store. Failed members count, because this one may be the one that is cut off.
   */
  Remembered remembered() {
    Stream<NodeId> present =
        IntStream.range(0, view().size()).mapToObj(i -> view().get(i).origin());
    Stream<NodeId> lost =
        Stream.concat(members.failed().stream(), former.missing().stream().sorted());
    return new Remembered(
        me().incarnation(),
        Math.max(formerPosition, members.lastPosition()),
        Stream.concat(present, lost)
            .filter(it -> !it.equals(self))
            .distinct()
            .limit(Remembered.MAX_MEMBERS)
            .sorted()
            .toList());
  }

  /**
   * Returns this member's position in the join order. If it starts a cluster while others do not
   * respond, they may have one already, with positions that it has never seen. It then counts from
   * its incarnation, which is at least its start time, so as not to displace their leader.
   */
  private long position(boolean isAnyUp) {
    boolean mayBeCutOff =
        !isAnyUp
            && Stream.concat(settings.contacts().stream(), former.missing().stream())
                .anyMatch(it -> view().find(it).isEmpty());
    long next = members.positionAfter(formerPosition);
    return mayBeCutOff ? Math.max(next, me().incarnation()) : next;
  }

  private void live(long now) {
    switch (me().status()) {
      case JOINING -> {
        // If all contacts are known and none is up, this node is bootstrapping the cluster.
        // The only contact cannot tell: after its restart, the members have yet to call it.
        boolean all =
            !settings.contacts().equals(List.of(self))
                && settings.contacts().stream().allMatch(c -> view().find(c).isPresent());
        boolean some = view().entries().stream().anyMatch(e -> e.status() == Status.UP);
        boolean alone = now - startedAt >= settings.aloneAfter().toNanos();
        if (all || some || alone) {
          members.write(me().with(Status.UP, position(some)), now);
        }
      }
      case LEAVING -> {
        if (now >= leftAt) {
          members.write(me().with(Status.LEFT, me().joined()), now);
          leftAt = now + 3 * settings.period().toNanos();
        }
      }
      case LEFT -> {
        if (now >= leftAt) {
          output.add(new Depart());
          leftAt = Long.MAX_VALUE;
        }
      }
      case UP, DOWN -> {}
    }
  }

  // Exchanges

  /**
   * Picks random members, and occasionally a lost one, because a partition may have healed. A
   * member that knows no other tries a lost one in every round, if several share that load.
   */
  private List<NodeId> partners(RandomGenerator random) {
    List<NodeId> partners = PeerSelector.draw(view(), settings.fanOut(), List.of(self), random);
    List<NodeId> lost = new ArrayList<>(members.failed());
    for (NodeId contact : settings.contacts()) {
      if (!contact.equals(self) && view().find(contact).isEmpty() && !lost.contains(contact)) {
        lost.add(contact);
      }
    }
    boolean isAlone = partners.isEmpty() && lost.size() > 1;
    if (!lost.isEmpty() && (random.nextInt(view().size() + lost.size()) < lost.size() || isAlone)) {
      partners.add(lost.get(random.nextInt(lost.size())));
    }
    former.next(view().size() == 1, settings.fanOut()).stream()
        .filter(it -> !lost.contains(it))
        .forEach(partners::add);
    return partners;
  }

  private void open(NodeId partner, int limit, long now) {
    ExchangeBuilder builder = new ExchangeBuilder(self, true, limit);
    if (builder.add(view().range())) {
      members.failed(partner).ifPresent(builder::add); // if it is alive, it must get to refute
      members.spread(builder, List.of());
      output.send(partner, builder.exchange(), now);
    } else {
      output.withhold();
    }
  }

  private void answer(Exchange exchange, long now) {
    List<Entry> newer =
        members.merge(exchange.entries(), exchange.from(), exchange.carriesRumours(), now);
    var comparison = new Comparison(view(), members::find, settings);
    newer.forEach(comparison::owe);
    exchange.wanted().forEach(origin -> members.find(origin).ifPresent(comparison::owe));
    exchange.listings().forEach(comparison::compare);
    ExchangeBuilder builder = news(exchange, now);
    if (builder.isBlank()) {
      comparison.compare(exchange.ranges(), turn++);
    }
    comparison.answer(builder);
    if (!builder.isBlank()) {
      output.send(exchange.from(), builder.exchange(), now);
    }
  }

  /** Replies to an opening with our rumours, which may be the whole difference; otherwise empty. */
  private ExchangeBuilder news(Exchange exchange, long now) {
    ExchangeBuilder builder = new ExchangeBuilder(self, false, output.limit(now));
    boolean differs = exchange.opening() && !exchange.ranges().contains(view().range());
    return differs && builder.add(view().range()) && members.spread(builder, exchange.entries())
        ? builder
        : new ExchangeBuilder(self, false, output.limit(now));
  }
}
