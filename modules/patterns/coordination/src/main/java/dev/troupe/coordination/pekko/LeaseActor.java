package dev.troupe.coordination.pekko;

import com.typesafe.config.Config;
import dev.troupe.consensus.extension.RaftGroup;
import dev.troupe.consensus.state.Outcome;
import dev.troupe.consensus.state.Outcome.Answered;
import dev.troupe.coordination.Coordination;
import dev.troupe.coordination.CoordinationSettings;
import dev.troupe.coordination.lease.HeldLease;
import dev.troupe.coordination.lease.Lease.Revoke;
import dev.troupe.coordination.lease.LeaseHolder;
import dev.troupe.coordination.lease.LeaseHolder.News;
import dev.troupe.coordination.lock.Exclusive.Held;
import dev.troupe.coordination.lock.Lock;
import dev.troupe.coordination.lock.Lock.Acquire;
import dev.troupe.coordination.lock.Lock.Acquired;
import dev.troupe.coordination.lock.Lock.Busy;
import dev.troupe.core.actor.Actors;
import dev.troupe.core.actor.OwnThreads;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.coordination.lease.LeaseException;
import org.apache.pekko.coordination.lease.LeaseSettings;

/** Holds one of Pekko's leases as a lock without a queue. */
final class LeaseActor {

  sealed interface Message {}

  private record AcquireRequest(
      CompletableFuture<Boolean> answer, Consumer<Optional<Throwable>> lost) implements Message {}

  private record ReleaseRequest(CompletableFuture<Boolean> answer) implements Message {}

  /** An event that the child {@code of} has received. */
  private record LeaseNews(ActorRef<News> of, News news) implements Message {}

  private record Revoked(List<Long> leases, boolean confirmed, CompletableFuture<Boolean> answer)
      implements Message {}

  private record LockReply(HeldLease lease, Outcome<Lock.Reply> outcome) implements Message {}

  /** The actor's interface. Thread-safe. */
  record Handle(ActorRef<Message> actor, AtomicReference<Held> current) {

    CompletableFuture<Boolean> acquire(Consumer<Optional<Throwable>> lost) {
      var answer = new CompletableFuture<Boolean>();
      actor.tell(new AcquireRequest(answer, lost));
      return answer;
    }

    CompletableFuture<Boolean> release() {
      var answer = new CompletableFuture<Boolean>();
      actor.tell(new ReleaseRequest(answer));
      return answer;
    }

    /** Checks the clock, so it is correct even before the actor has been notified of a loss. */
    Optional<Held> held() {
      return Optional.ofNullable(current.get()).filter(held -> held.lease().isValid());
    }
  }

  private final ActorContext<Message> context;

  private final Coordination coordination;
  private final LeaseSettings settings;
  private final AtomicReference<Held> held;
  private final ActorRef<LeaseHolder.Message> holder;
  private final List<AcquireRequest> waiting = new ArrayList<>();
  private Optional<ActorRef<News>> subscriber = Optional.empty();
  private Optional<HeldLease> lease = Optional.empty();
  private Consumer<Optional<Throwable>> onLoss = lost -> {};

  /** Leases that were given up, and whose revocation the group has not confirmed. */
  private final Set<Long> unconfirmed = new TreeSet<>();

  static Handle start(String name, Coordination coordination, LeaseSettings settings) {
    var held = new AtomicReference<Held>();
    Behavior<Message> actor =
        Behaviors.setup(
            context ->
                Behaviors.receiveMessage(
                    new LeaseActor(context, coordination, settings, held)::receive));
    // It must be resumed, because the user's callback for a lost lease may throw.
    return new Handle(Actors.start(coordination.system(), name, actor), held);
  }

  private LeaseActor(
      ActorContext<Message> context,
      Coordination coordination,
      LeaseSettings settings,
      AtomicReference<Held> held) {
    this.context = context;
    this.coordination = coordination;
    this.settings = settings;
    this.held = held;
    this.holder = holder();
  }

  private Behavior<Message> receive(Message message) {
    switch (message) {
      case AcquireRequest wanted when held.get() != null && held.get().isValid() -> {
        onLoss = wanted.lost();
        wanted.answer().complete(true);
      }
      case AcquireRequest wanted -> {
        waiting.add(wanted);
        if (subscriber.isEmpty()) {
          subscriber = Optional.of(LeaseHolder.subscribe(context, holder, LeaseNews::new));
        } else if (waiting.size() == 1) {
          acquire();
        }
      }
      case ReleaseRequest(var answer) -> release(answer);
      case Revoked(var leases, boolean confirmed, var answer) when confirmed -> {
        leases.forEach(unconfirmed::remove);
        answer.complete(true);
      }
      case Revoked unknown ->
          unknown
              .answer()
              .completeExceptionally(
                  new LeaseException(
                      "the release of %s was not confirmed. The lease is no longer renewed and will expire"
                          .formatted(settings.leaseName())));
      case LeaseNews(var of, var news) when !subscriber.equals(Optional.of(of)) -> {
        // That lease was released since.
      }
      case LeaseNews(var of, LeaseHolder.Held(HeldLease granted)) -> {
        lease = Optional.of(granted);
        acquire();
      }
      case LeaseNews(var of, LeaseHolder.Lost lost) -> lose();
      case LockReply(HeldLease of, var outcome) when lease.equals(Optional.of(of)) ->
          onReply(of, outcome);
      case LockReply late -> {
        // It belongs to a lease that was lost or released since.
      }
    }
    return Behaviors.same();
  }

  /** Returns the node's lease holder, or one of its own if Pekko's heartbeat settings are used. */
  private ActorRef<LeaseHolder.Message> holder() {
    if (!isSet("heartbeat-timeout") && !isSet("heartbeat-interval")) {
      return coordination.leases();
    }
    Config config = coordination.system().settings().config();
    var timeouts = settings.timeoutSettings();
    Duration ttl =
        isSet("heartbeat-timeout")
            ? timeouts.getHeartbeatTimeout()
            : CoordinationSettings.from(config).lease();
    Duration interval = Collections.min(List.of(timeouts.getHeartbeatInterval(), ttl.dividedBy(3)));
    double drift = RaftGroup.settings(coordination.system(), Coordination.GROUP).timing().drift();
    var own = LeaseHolder.create(coordination.node(), coordination.group(), ttl, interval, drift);
    return context.spawn(Actors.resuming(own), "holder", OwnThreads.DISPATCHER);
  }

  /** Pekko requires defaults for these keys, so only the origin tells whether the user set one. */
  private boolean isSet(String key) {
    return !"reference.conf".equals(settings.leaseConfig().getValue(key).origin().resource());
  }

  private void acquire() {
    if (!waiting.isEmpty() && lease.isPresent()) {
      HeldLease of = lease.get();
      String lock = "pekko/" + settings.leaseName();
      var request = new Acquire(lock, of.number(), settings.ownerName(), 1, false, 0);
      context.pipeToSelf(
          coordination.ask(request, settings.timeoutSettings().getOperationTimeout()),
          (outcome, never) -> new LockReply(of, outcome));
    }
  }

  private void onReply(HeldLease of, Outcome<Lock.Reply> outcome) {
    switch (outcome) {
      case Answered<Lock.Reply>(Acquired(long token)) when of.isValid() -> {
        held.set(new Held(token, of));
        waiting.forEach(wanted -> onLoss = wanted.lost());
        answer(wanted -> wanted.complete(true));
      }
      case Answered<Lock.Reply>(Busy busy) -> answer(wanted -> wanted.complete(false));
      case Answered<Lock.Reply> late -> fail("this node's lease ended first");
      case Outcome.Refused<Lock.Reply>(String reason) -> fail(reason);
      case Outcome.NotDone<Lock.Reply>(String reason) -> fail(reason);
      case Outcome.Unknown<Lock.Reply>(String reason) -> fail(reason);
    }
  }

  private void fail(String reason) {
    var failure = new LeaseException("the lease was not acquired: " + reason);
    answer(wanted -> wanted.completeExceptionally(failure));
  }

  private void answer(Consumer<CompletableFuture<Boolean>> by) {
    waiting.forEach(wanted -> by.accept(wanted.answer()));
    waiting.clear();
  }

  private void lose() {
    lease = Optional.empty();
    if (held.getAndSet(null) != null) {
      onLoss.accept(Optional.empty());
    }
  }

  /**
   * Gives up the lease, which also undoes an acquisition whose reply is still in flight. If the
   * revocation is lost, the lease expires, because it is no longer renewed.
   */
  private void release(CompletableFuture<Boolean> answer) {
    held.set(null);
    answer(wanted -> wanted.complete(false));
    subscriber.ifPresent(context::stop);
    subscriber = Optional.empty();
    lease.ifPresent(it -> unconfirmed.add(it.number()));
    lease = Optional.empty();
    var leases = List.copyOf(unconfirmed);
    CompletionStage<Boolean> confirmed = CompletableFuture.completedFuture(true);
    for (long number : leases) {
      confirmed =
          confirmed.thenCombine(
              coordination.ask(new Revoke(number)),
              (others, outcome) -> others && outcome instanceof Answered);
    }
    context.pipeToSelf(confirmed, (all, never) -> new Revoked(leases, all, answer));
  }
}
