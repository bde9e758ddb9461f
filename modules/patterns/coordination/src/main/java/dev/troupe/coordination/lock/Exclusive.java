package dev.troupe.coordination.lock;

import dev.troupe.consensus.state.Ask;
import dev.troupe.consensus.state.Outcome;
import dev.troupe.consensus.state.Outcome.Answered;
import dev.troupe.consensus.state.Outcome.Refused;
import dev.troupe.coordination.Coordination;
import dev.troupe.coordination.lease.HeldLease;
import dev.troupe.coordination.lease.LeaseHolder;
import dev.troupe.coordination.lease.LeaseHolder.News;
import dev.troupe.coordination.lock.Lock.Acquire;
import dev.troupe.coordination.lock.Lock.Acquired;
import dev.troupe.coordination.lock.Lock.AwaitTurn;
import dev.troupe.coordination.lock.Lock.Queued;
import dev.troupe.core.extension.Ownership;
import dev.troupe.text.Texts;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.ChildFailed;
import org.apache.pekko.actor.typed.Terminated;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;
import org.apiguardian.api.API;

/**
 * Runs a child actor while this node holds a lock, so that it runs on one node at a time. The child
 * is stopped when the lock is lost. A paused child may act before it is stopped, so it should send
 * its fencing token with every write.
 */
public final class Exclusive extends AbstractBehavior<Exclusive.Message> {

  private static final Duration TURN_TIMEOUT = Duration.ofMinutes(10);
  private static final Duration RETRY_DELAY = Duration.ofSeconds(1);

  /** The actor's internal messages. */
  public sealed interface Message {}

  /**
   * The proof of ownership that the child is started with.
   *
   * @param token the fencing token to send with every write
   * @param lease the lease to check immediately before acting
   */
  public record Held(long token, HeldLease lease) implements Ownership {
    @Override
    public boolean isValid() {
      return lease.isValid();
    }

    @Override
    public CompletionStage<Done> lost() {
      return lease.lost();
    }
  }

  private record LeaseNews(News news) implements Message {}

  private record LockReply(HeldLease lease, Outcome<Lock.Reply> outcome) implements Message {}

  private record Retry(HeldLease lease) implements Message {}

  private final Coordination coordination;
  private final String lock;
  private final String note;
  private final Function<Held, Behavior<?>> work;
  private final Runnable onQueued;
  private final ActorRef<News> subscriber;
  private Optional<HeldLease> lease = Optional.empty();
  private Optional<ActorRef<?>> child = Optional.empty();

  /** Whether the child is being stopped because the lock was lost. */
  private boolean stopping;

  /** Whether the child has just failed, so that the next attempt is delayed. */
  private boolean backingOff;

  /** Whether the latest request was rejected, so that a series of rejections is logged once. */
  private boolean rejected;

  /**
   * Creates an actor that waits for the lock and then runs {@code work}. If the lock is lost, or
   * the work fails, it joins the lock's queue again. If the work stops by itself, the actor stops
   * too, which releases the lock.
   *
   * @param note describes the holder to other clients, for example by its address
   * @param work creates the child's behavior at each acquisition; an exception counts as a failure
   *     of the child
   */
  public static Behavior<Message> create(
      Coordination coordination, String lock, String note, Function<Held, Behavior<?>> work) {
    return create(coordination, lock, note, work, () -> {});
  }

  /** Also calls {@code onQueued} whenever it has to wait for another holder. */
  @API(status = API.Status.INTERNAL)
  public static Behavior<Message> create(
      Coordination coordination,
      String lock,
      String note,
      Function<Held, Behavior<?>> work,
      Runnable onQueued) {
    return Behaviors.setup(
        context -> new Exclusive(context, coordination, lock, note, work, onQueued));
  }

  private Exclusive(
      ActorContext<Message> context,
      Coordination coordination,
      String lock,
      String note,
      Function<Held, Behavior<?>> work,
      Runnable onQueued) {
    super(context);
    this.onQueued = onQueued;
    this.coordination = coordination;
    this.lock = lock;
    this.note = note;
    this.work = work;
    this.subscriber = context.messageAdapter(News.class, LeaseNews::new);
    coordination.leases().tell(new LeaseHolder.Subscribe(subscriber));
  }

  @Override
  public Receive<Message> createReceive() {
    return newReceiveBuilder()
        .onMessage(Message.class, this::receive)
        .onSignal(ChildFailed.class, failed -> childFailed())
        .onSignal(Terminated.class, stopped -> childStopped())
        .build();
  }

  private Behavior<Message> receive(Message message) {
    switch (message) {
      case LeaseNews(LeaseHolder.Held(HeldLease granted)) -> {
        lease = Optional.of(granted);
        if (backingOff) {
          backingOff = false;
          retryLater(granted);
        } else {
          acquire();
        }
      }
      case LeaseNews(LeaseHolder.Lost lost) -> {
        lease = Optional.empty();
        stopping = child.isPresent();
        child.ifPresent(getContext()::stop);
      }
      case LockReply(HeldLease of, var outcome) when lease.equals(Optional.of(of)) ->
          onReply(of, outcome);
      case Retry(HeldLease of) when lease.equals(Optional.of(of)) -> acquire();
      case Message stale -> {
        // It belongs to a lease that has been lost since.
      }
    }
    return this;
  }

  private Behavior<Message> childStopped() {
    if (!stopping) {
      return Behaviors.stopped(); // LeaseHolder revokes the lease of a subscriber that stops.
    }
    stopping = false;
    child = Optional.empty();
    acquire();
    return this;
  }

  /**
   * Gives up the lease instead of releasing the lock. A retried {@code Acquire} may have counted
   * twice and a {@code Release} may be lost, but a lease that is not renewed always ends.
   * Subscribing again revokes the current lease and requests a new one.
   */
  private Behavior<Message> childFailed() {
    stopping = false;
    backingOff = true;
    child = Optional.empty();
    lease = Optional.empty();
    coordination.leases().tell(new LeaseHolder.Subscribe(subscriber));
    return this;
  }

  private void retryLater(HeldLease of) {
    getContext().scheduleOnce(RETRY_DELAY, getContext().getSelf(), new Retry(of));
  }

  private void acquire() {
    if (child.isEmpty()) {
      lease.ifPresent(it -> ask(it, new Acquire(lock, it.number(), note), coordination.patience()));
    }
  }

  private void onReply(HeldLease of, Outcome<Lock.Reply> outcome) {
    if (outcome instanceof Refused<Lock.Reply>(String reason) && of.isValid() && !rejected) {
      getContext()
          .getLog()
          .warn(
              "Cannot acquire lock {}, will retry: {}", Texts.oneLine(lock), Texts.oneLine(reason));
    }
    rejected = outcome instanceof Refused;
    switch (outcome) {
      case Answered<Lock.Reply>(Acquired(long token)) when of.isValid() ->
          startChild(new Held(token, of));
      case Answered<Lock.Reply>(Queued(long ticket, int ahead)) -> {
        onQueued.run();
        ask(of, new AwaitTurn(lock, ticket), TURN_TIMEOUT);
      }
      // After a timeout, for example. A lease that is still in the queue keeps its position.
      default -> retryLater(of);
    }
  }

  private void startChild(Held held) {
    coordination.node().trace().emit("lock-held", "lock", lock, "token", held.token());
    ActorRef<Object> actor =
        getContext().spawnAnonymous(Behaviors.setup(context -> work.apply(held).unsafeCast()));
    getContext().watch(actor);
    child = Optional.of(actor);
  }

  private void ask(HeldLease of, Ask<Lock.Reply> request, Duration timeout) {
    getContext()
        .pipeToSelf(
            coordination.ask(request, timeout), (outcome, never) -> new LockReply(of, outcome));
  }
}
