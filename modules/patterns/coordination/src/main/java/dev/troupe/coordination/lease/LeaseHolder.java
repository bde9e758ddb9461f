package dev.troupe.coordination.lease;

import dev.troupe.consensus.state.Ask;
import dev.troupe.consensus.state.Outcome;
import dev.troupe.consensus.state.Outcome.Answered;
import dev.troupe.consensus.state.Outcome.Refused;
import dev.troupe.consensus.state.StateClient;
import dev.troupe.consensus.state.StateGroup;
import dev.troupe.coordination.lease.Lease.Grant;
import dev.troupe.coordination.lease.Lease.Granted;
import dev.troupe.coordination.lease.Lease.Renew;
import dev.troupe.coordination.lease.Lease.Renewed;
import dev.troupe.coordination.lease.Lease.Revoke;
import dev.troupe.core.actor.Actors;
import dev.troupe.core.node.NodeContext;
import dev.troupe.text.Texts;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;
import org.apiguardian.api.API;

/**
 * Renews all leases of a node with one command, three times per TTL. It measures the TTL from when
 * it sent the request and subtracts the allowed clock drift, so it reports a lease as lost before
 * the group releases anything that is attached to it.
 */
public final class LeaseHolder extends AbstractBehavior<LeaseHolder.Message> {

  /** The actor's protocol. */
  public sealed interface Message {}

  /**
   * Requests a lease for as long as the subscriber runs. A lost lease is replaced by a new one.
   * Subscribing again, as an actor does after a restart, revokes the subscriber's current lease and
   * replaces it.
   *
   * @param subscriber receives {@link Held} and {@link Lost}
   */
  public record Subscribe(ActorRef<News> subscriber) implements Message {}

  /**
   * Revokes all leases without replacing them, and replies when the group has answered.
   *
   * @hidden
   */
  @API(status = API.Status.INTERNAL)
  public record RevokeAll(ActorRef<Done> replyTo) implements Message {}

  private record SubscriberStopped(ActorRef<News> subscriber) implements Message {}

  private record Tick() implements Message {}

  private record RetryGrant(ActorRef<News> subscriber) implements Message {}

  private record GrantReply(ActorRef<News> subscriber, long sentAt, Outcome<Granted> outcome)
      implements Message {}

  private record RenewReply(List<Long> leases, long sentAt, Outcome<Renewed> outcome)
      implements Message {}

  /** An event for a subscriber. */
  public sealed interface News {}

  /** The subscriber has a new lease. */
  public record Held(HeldLease lease) implements News {}

  /** The lease is no longer valid. Stop all work that depends on it. */
  public record Lost(HeldLease lease) implements News {}

  /** The delay before a failed grant is retried. */
  private static final Duration RETRY_DELAY = Duration.ofSeconds(1);

  /** Leases per renewal, so that the command fits a remoting frame. */
  private static final int MAX_RENEWAL_BATCH = 10_000;

  private final TimerScheduler<Message> timers;
  private final NodeContext node;
  private final ActorRef<StateClient.Message> group;
  private final Duration ttl;
  private final Duration renewalInterval;

  /** For how many nanoseconds after its request a lease is certain to be valid. */
  private final long validityNanos;

  private final TreeMap<Long, ActorRef<News>> subscribers = new TreeMap<>();
  private final Map<ActorRef<News>, Long> leaseOf = new LinkedHashMap<>();
  private final TreeMap<Long, HeldLease> leases = new TreeMap<>();
  private final List<ActorRef<News>> awaitingLease = new ArrayList<>();
  private long renewedAt;

  /** Completes when no revocation is in flight. */
  private CompletableFuture<?> revoked = CompletableFuture.completedFuture(null);

  /** Whether the latest grant was rejected, so that a series of rejections is logged once. */
  private boolean rejected;

  /**
   * Creates a lease holder.
   *
   * @param ttl the TTL of each lease
   * @param drift the fraction by which this node's clock may run slower than another node's
   */
  public static Behavior<Message> create(
      NodeContext node, ActorRef<StateClient.Message> group, Duration ttl, double drift) {
    return create(node, group, ttl, ttl.dividedBy(3), drift);
  }

  /** Creates a holder that renews its leases at the given interval. */
  @API(status = API.Status.INTERNAL)
  public static Behavior<Message> create(
      NodeContext node,
      ActorRef<StateClient.Message> group,
      Duration ttl,
      Duration renewalInterval,
      double drift) {
    return Actors.withTimers(
        (context, timers) ->
            new LeaseHolder(context, timers, node, group, ttl, renewalInterval, drift));
  }

  /**
   * Subscribes through a new child, for an actor that gives its lease up while it keeps running.
   *
   * @param wrap makes the parent's message from the child and an event
   * @return the child; stopping it revokes the lease
   */
  @API(status = API.Status.INTERNAL)
  public static <M> ActorRef<News> subscribe(
      ActorContext<M> parent, ActorRef<Message> holder, BiFunction<ActorRef<News>, News, M> wrap) {
    ActorRef<M> to = parent.getSelf();
    Behavior<News> forwarder =
        Behaviors.receive(
            (context, news) -> {
              to.tell(wrap.apply(context.getSelf(), news));
              return Behaviors.same();
            });
    ActorRef<News> child = parent.spawnAnonymous(Actors.resuming(forwarder));
    holder.tell(new Subscribe(child));
    return child;
  }

  private LeaseHolder(
      ActorContext<Message> context,
      TimerScheduler<Message> timers,
      NodeContext node,
      ActorRef<StateClient.Message> group,
      Duration ttl,
      Duration renewalInterval,
      double drift) {
    super(context);
    this.timers = timers;
    this.node = node;
    this.group = group;
    this.ttl = ttl;
    this.renewalInterval = renewalInterval;
    this.validityNanos = (long) (ttl.toNanos() * (1 - drift));
  }

  @Override
  public Receive<Message> createReceive() {
    return newReceiveBuilder().onMessage(Message.class, this::receive).build();
  }

  private Behavior<Message> receive(Message message) {
    long now = node.monotonic().nanos();
    switch (message) {
      case Subscribe(var subscriber) -> {
        getContext().watchWith(subscriber, new SubscriberStopped(subscriber));
        subscribe(subscriber, now);
      }
      case GrantReply(var subscriber, long sentAt, var outcome) ->
          granted(subscriber, sentAt, outcome, now);
      case RenewReply(var renewed, long sentAt, Answered<Renewed>(Renewed(var ended))) -> {
        ended.forEach(lease -> lose(lease, now));
        renewed.stream()
            .filter(leases::containsKey)
            .forEach(lease -> leases.get(lease).extend(sentAt + validityNanos));
      }
      case RenewReply failed -> {
        // The next renewal follows before the lease expires.
      }
      case Tick tick -> tick(now);
      case RetryGrant(var subscriber) when awaitingLease.contains(subscriber) ->
          grant(subscriber, now);
      case RetryGrant(var gone) -> {
        // The subscriber has stopped.
      }
      case SubscriberStopped(var subscriber) -> leave(subscriber);
      case RevokeAll(var replyTo) -> {
        awaitingLease.clear();
        subscribers.forEach((lease, subscriber) -> subscriber.tell(new Lost(leases.get(lease))));
        List.copyOf(leaseOf.keySet()).forEach(this::leave);
        revoked.thenRun(() -> replyTo.tell(Done.done()));
      }
    }
    tickWhileHolding();
    return this;
  }

  private void tickWhileHolding() {
    if (leases.isEmpty()) {
      timers.cancel(new Tick());
    } else if (!timers.isTimerActive(new Tick())) {
      timers.startTimerWithFixedDelay(new Tick(), ttl.dividedBy(60));
    }
  }

  /**
   * A supervisor's restart keeps the actor's reference, so a second subscription is the only sign
   * of one.
   */
  private void subscribe(ActorRef<News> subscriber, long now) {
    Long lease = leaseOf.get(subscriber);
    if (lease != null) {
      lose(lease, now);
    } else if (!awaitingLease.contains(subscriber)) {
      obtain(subscriber, now);
    }
  }

  private void obtain(ActorRef<News> subscriber, long now) {
    awaitingLease.add(subscriber);
    grant(subscriber, now);
  }

  private void grant(ActorRef<News> subscriber, long now) {
    ask(
        new Grant(node.id().name(), ttl.toMillis()),
        outcome -> new GrantReply(subscriber, now, outcome));
  }

  private void granted(ActorRef<News> subscriber, long sentAt, Outcome<Granted> outcome, long now) {
    boolean wanted = awaitingLease.remove(subscriber);
    boolean inTime = now < sentAt + validityNanos;
    if (outcome instanceof Refused<Granted>(String reason) && !rejected) {
      getContext()
          .getLog()
          .warn("This node was denied a lease, and keeps retrying: {}", Texts.oneLine(reason));
    }
    rejected = outcome instanceof Refused;
    if (outcome instanceof Answered<Granted>(Granted(long lease))) {
      if (wanted && inTime) {
        var system = getContext().getSystem();
        leases.put(lease, new HeldLease(system, lease, node.monotonic(), sentAt + validityNanos));
        subscribers.put(lease, subscriber);
        leaseOf.put(subscriber, lease);
        subscriber.tell(new Held(leases.get(lease)));
        if (now - sentAt >= renewalInterval.toNanos()) { // It could expire before the next round.
          renewedAt = sentAt;
          tick(now);
        }
        return;
      }
      revoke(lease);
    }
    if (wanted) {
      awaitingLease.add(subscriber);
      getContext().scheduleOnce(RETRY_DELAY, getContext().getSelf(), new RetryGrant(subscriber));
    }
  }

  private void tick(long now) {
    leases.values().stream()
        .filter(lease -> !lease.isValid())
        .map(HeldLease::number)
        .toList()
        .forEach(lease -> lose(lease, now));
    if (!leases.isEmpty() && now - renewedAt >= renewalInterval.toNanos()) {
      renewedAt = now;
      var all = List.copyOf(leases.keySet());
      for (int from = 0; from < all.size(); from += MAX_RENEWAL_BATCH) {
        var some = all.subList(from, Math.min(all.size(), from + MAX_RENEWAL_BATCH));
        ask(new Renew(some), outcome -> new RenewReply(some, now, outcome));
      }
    }
  }

  private void lose(long number, long now) {
    HeldLease lease = leases.remove(number);
    if (lease != null) {
      lease.end();
      var subscriber = subscribers.remove(number);
      leaseOf.remove(subscriber);
      node.trace().emit("lease-lost", "lease", number);
      subscriber.tell(new Lost(lease));
      revoke(number);
      obtain(subscriber, now);
    }
  }

  /** Revokes a lease, so that others need not wait for it to expire. */
  private void revoke(long lease) {
    var outcome =
        StateGroup.askOnOwnThreads(getContext().getSystem(), group, new Revoke(lease), ttl);
    getContext().pipeToSelf(outcome, (done, never) -> new Tick());
    revoked = CompletableFuture.allOf(revoked, outcome.toCompletableFuture());
  }

  private void leave(ActorRef<News> subscriber) {
    awaitingLease.remove(subscriber);
    Long lease = leaseOf.remove(subscriber);
    if (lease != null) {
      subscribers.remove(lease);
      leases.remove(lease).end();
      revoke(lease);
    }
  }

  private <R> void ask(Ask<R> ask, Function<Outcome<R>, Message> then) {
    getContext()
        .pipeToSelf(
            StateGroup.askOnOwnThreads(getContext().getSystem(), group, ask, ttl),
            (outcome, never) -> then.apply(outcome));
  }
}
