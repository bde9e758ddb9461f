package dev.troupe.consensus.state;

import dev.troupe.consensus.replicatedlog.FrameLimit;
import dev.troupe.consensus.replicatedlog.GroupErrors;
import dev.troupe.consensus.replicatedlog.ReadPolicy;
import dev.troupe.consensus.replicatedlog.ReplicatedLog;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Applied;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Command;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.NotLeader;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.OpenSession;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Propose;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Read;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Request;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.SessionExpired;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.SessionOpened;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Value;
import dev.troupe.consensus.state.Ask.Awaited;
import dev.troupe.consensus.state.Ask.Change;
import dev.troupe.consensus.state.Outcome.NotDone;
import dev.troupe.consensus.state.Outcome.Refused;
import dev.troupe.consensus.state.Outcome.Unknown;
import dev.troupe.consensus.state.StateKeeper.Arrived;
import dev.troupe.consensus.state.StateKeeper.Await;
import dev.troupe.consensus.state.StateKeeper.NotYet;
import dev.troupe.core.Bytes;
import dev.troupe.core.admission.RoundTrip;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.ChildFailed;
import org.apache.pekko.actor.typed.Terminated;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;
import org.apiguardian.api.API;

/**
 * Sends the requests of one node to a group. Each change has a sequence number in a session, so the
 * client retries it across changes of leader until it gets a reply, and it is applied only once.
 */
public final class StateClient extends AbstractBehavior<StateClient.Message> {

  private static final String FULL =
      Backlog.CAPACITY + " changes are already pending on this node: retry later";
  private static final Duration PAUSE = Duration.ofMillis(50);

  /** With this many changes in flight, further ones wait to be sent as a {@link Batch}. */
  private static final int BUSY = 2;

  private static final int RESUMED_PER_PAUSE = 32;

  /** The messages of this actor. */
  public sealed interface Message {}

  /**
   * A request to the group.
   *
   * @param patience the timeout of the request
   * @param replyTo receives exactly one outcome
   */
  public record Asked<R>(Ask<R> ask, Duration patience, ActorRef<Outcome<R>> replyTo)
      implements Message {}

  /**
   * Like {@link Asked}, for a caller that is not an actor. It saves an actor and a timer per
   * request.
   *
   * @param callback receives exactly one outcome. It runs in this actor, so it must neither block
   *     nor throw
   * @hidden
   */
  @API(status = API.Status.INTERNAL)
  public record Call<R>(Ask<R> ask, Duration timeout, Consumer<Outcome<R>> callback)
      implements Message {
    private Call(Asked<R> asked) {
      this(asked.ask(), asked.patience(), asked.replyTo()::tell);
    }

    @SuppressWarnings("unchecked") // the state replies with the request's reply type
    void complete(Outcome<?> outcome) {
      callback.accept((Outcome<R>) outcome);
    }
  }

  /**
   * A change that is no longer sent, or sent again, once its caller has cancelled the future.
   *
   * @hidden
   */
  @API(status = API.Status.INTERNAL)
  public record Withdrawable<R>(Change<R> change, Future<?> call) implements Change<R> {

    /** Wraps a change, and returns a query as it is. */
    public static <R> Ask<R> of(Ask<R> request, Future<?> call) {
      return request instanceof Change<R> change ? new Withdrawable<>(change, call) : request;
    }
  }

  /**
   * A change that depends on no waiting one, and so need not wait behind them.
   *
   * @hidden
   */
  @API(status = API.Status.INTERNAL)
  public record Overtaking<R>(Change<R> change) implements Change<R> {

    /** Wraps a change, and returns a query as it is. */
    public static <R> Ask<R> of(Ask<R> request) {
      return request instanceof Change<R> change ? new Overtaking<>(change) : request;
    }
  }

  record CallsWaiting(Inbox inbox) implements Message {}

  private record Replied(ReplicatedLog.Reply reply) implements Message {}

  private record WaiterReplied(StateKeeper.Reply reply) implements Message {}

  private record TimedOut(long id) implements Message {}

  private record Retry(long id) implements Message {}

  private record Flush() implements Message {}

  private record Resume() implements Message {}

  private record WaiterStopped(ActorRef<StateKeeper.Message> waiter) implements Message {}

  /** A member may have left the group. Its state would never answer the queries that it holds. */
  record ContactLost() implements Message {}

  private final Host<?> host;
  private final StateForm<?> form;
  private final FrameLimit frame;
  private final TimerScheduler<Message> timers;
  private final ActorRef<Request> group;
  private final Optional<ActorRef<Command>> member;
  private final Supplier<Optional<ActorRef<StateKeeper.Message>>> waiters;

  /**
   * How far the changes in flight may be apart, so that the session still has all their replies.
   */
  private final int window;

  /** The timeout of one attempt. */
  private final Duration attemptTimeout;

  private final ActorRef<ReplicatedLog.Reply> replies;
  private final ActorRef<StateKeeper.Reply> answers;

  /** The changes in the window have consecutive odd ids. All other requests have even ids. */
  private final TreeMap<Long, Pending> changes = new TreeMap<>();

  private final TreeMap<Long, Pending> questions = new TreeMap<>();
  private final TreeSet<Long> unsent = new TreeSet<>();
  private final Backlog<Pending> backlog = new Backlog<>();
  private final Batcher batcher;
  private final RoundTrip roundTrip = new RoundTrip();
  private long lastChange = -1;
  private long lastOther;
  private long session;

  /** The id of the pending request to open a session, or 0 if there is none. */
  private long opening;

  /**
   * @param group the forwarder, which replies to each request once
   * @param member this node's member, if it has one
   * @param waiters finds an actor that holds waiting queries; round-robin if this node has none
   */
  StateClient(
      Host<?> host,
      TimerScheduler<Message> timers,
      ActorRef<Request> group,
      Optional<ActorRef<Command>> member,
      Supplier<Optional<ActorRef<StateKeeper.Message>>> waiters) {
    super(host.context());
    var context = host.context();
    this.host = host;
    this.form = host.group().form();
    this.frame = FrameLimit.of(context.getSystem().settings().config());
    this.timers = timers;
    this.group = group;
    this.member = member;
    this.waiters = waiters;
    this.window = Math.max(1, host.settings().clients().answersEach() / 2);
    this.batcher = new Batcher(host, this::queue);
    this.attemptTimeout = host.settings().waiting().patience();
    this.replies = context.messageAdapter(ReplicatedLog.Reply.class, Replied::new);
    this.answers = context.messageAdapter(StateKeeper.Reply.class, WaiterReplied::new);
  }

  @Override
  public Receive<Message> createReceive() {
    return newReceiveBuilder()
        .onMessage(Message.class, this::receive)
        .onSignal(ChildFailed.class, StateClient::fail)
        .onSignal(
            Terminated.class, ended -> Behaviors.stopped()) // a child, such as this node's member
        .build();
  }

  private static Behavior<Message> fail(ChildFailed part) {
    throw new IllegalStateException(part.getRef().path().name() + " failed", part.cause());
  }

  private Behavior<Message> receive(Message message) {
    switch (message) {
      case Asked<?> asked -> ask(new Call<>(asked));
      case Call<?> call -> ask(call);
      case CallsWaiting(var inbox) -> inbox.take().forEach(this::ask);
      case Replied(var reply) -> replied(reply);
      case WaiterReplied(Arrived(long id, Bytes answer)) -> answered(id, answer);
      case WaiterReplied(NotYet(long id)) -> notYet(id);
      case WaiterReplied(StateKeeper.Refused(long id, String why)) -> end(id, new Refused<>(why));
      case Retry(long id) -> again(id);
      case Flush flush -> send();
      case Resume resume -> {
        if (backlog.resume(RESUMED_PER_PAUSE)) {
          timers.startSingleTimer(resume, PAUSE);
        }
        send();
      }
      case TimedOut(long id) when backlog.contains(id) -> backlog.remove(id).finishUnsent();
      case TimedOut(long id) -> late(id);
      case WaiterStopped(var waiter) -> repeatQueriesOf(waiter);
      case ContactLost lost -> List.copyOf(questions.keySet()).forEach(this::again);
    }
    return this;
  }

  private <R> void ask(Call<R> call) {
    if (call.ask() instanceof Withdrawable<R>(var change, var future)) {
      ask(new Call<>(change, call.timeout(), call.callback()), future::isCancelled, false);
    } else if (call.ask() instanceof Overtaking<R>(var change)) {
      ask(new Call<>(change, call.timeout(), call.callback()), () -> false, true);
    } else {
      ask(call, () -> false, false);
    }
  }

  private void ask(Call<?> call, BooleanSupplier isWithdrawn, boolean overtakes) {
    Bytes bytes;
    try {
      bytes = new Bytes(form.bytes(call.ask()));
    } catch (IllegalArgumentException e) {
      call.complete(new Refused<>(e.getMessage()));
      return;
    }
    Optional<String> tooLarge = frame.checkRequest(bytes.length());
    if (tooLarge.isPresent()) {
      call.complete(new Refused<>(tooLarge.get()));
      return;
    }
    var pending = new Pending(host, call, bytes, isWithdrawn);
    pending.overtakes = overtakes;
    if (!(call.ask() instanceof Change<?>)) {
      lastOther += 2;
      questions.put(lastOther, pending);
      timers.startSingleTimer(new TimedOut(lastOther), call.timeout());
      again(lastOther);
    } else {
      queue(pending);
    }
  }

  private void queue(Pending pending) {
    var timeout = Duration.ofNanos(Math.max(0, pending.left()));
    boolean awaitsOthers = changes.size() >= BUSY && batcher.accepts(pending);
    if (hasFreeSlot() && backlog.isEmpty() && !awaitsOthers) {
      admit(pending, timeout);
      send();
    } else if (backlog.offer(lastOther + 2, pending.queueClass(), pending.overtakes, pending)) {
      lastOther += 2;
      timers.startSingleTimer(new TimedOut(lastOther), timeout);
      if (!awaitsOthers || backlog.size() >= Batcher.MAX_CHANGES) {
        send();
      } else if (backlog.size() == 1) {
        timers.startSingleTimer(new Flush(), Batcher.MAX_DELAY);
      }
    } else {
      pending.finish(new NotDone<>(FULL));
    }
  }

  /**
   * Takes a change out of the window, which would otherwise fill up behind it. One that an earlier
   * attempt may have applied needs its sequence number, so it keeps its place while that is free.
   */
  private void defer(long id, Pending pending, String reason) {
    pending.lastFailure = reason;
    if (pending.mayBeApplied) {
      if (hasFreeSlot() && !batcher.isFull()) {
        later(id, PAUSE);
      } else {
        late(id);
      }
    } else if (pending.isBatch()) {
      end(id, Batcher.NONE_APPLIED);
    } else {
      changes.remove(id);
      timers.cancel(new TimedOut(id));
      pending.wasDeferred = true;
      lastOther += 2;
      if (backlog.defer(lastOther, pending.queueClass(), pending)) {
        timers.startSingleTimer(
            new TimedOut(lastOther), Duration.ofNanos(Math.max(0, pending.left())));
      } else {
        pending.finish(new NotDone<>(FULL));
      }
      if (!timers.isTimerActive(new Resume())) {
        timers.startSingleTimer(new Resume(), PAUSE);
      }
      send();
    }
  }

  private boolean hasFreeSlot() {
    return changes.isEmpty() || lastChange + 2 - changes.firstKey() < 2L * window;
  }

  /** Gives a change the next sequence number of the window. */
  private void admit(Pending change, Duration timeout) {
    lastChange += 2;
    change.admittedAt = host.node().monotonic().nanos();
    changes.put(lastChange, change);
    unsent.add(lastChange);
    timers.startSingleTimer(new TimedOut(lastChange), timeout);
  }

  /** Fills the window and sends its unsent changes, opening a session first if necessary. */
  private void send() {
    for (var id = nextId(); id.isPresent(); id = nextId()) {
      Pending next = dequeue(id.get());
      long left = next.left();
      if (next.isWorthSending(roundTrip)) {
        admit(
            batcher.merge(next, it -> backlog.oldestIf(it).map(this::dequeue)),
            Duration.ofNanos(left));
      } else {
        next.finishUnsent();
      }
    }
    if (session == 0 && !unsent.isEmpty() && opening == 0) {
      lastOther += 2;
      opening = lastOther;
      again(opening);
    }
    while (session != 0 && !unsent.isEmpty()) {
      long next = unsent.removeFirst();
      changes.get(next).session = session;
      again(next);
    }
  }

  private Optional<Long> nextId() {
    return hasFreeSlot()
        ? backlog.nextId(it -> batcher.isFull() && batcher.accepts(it))
        : Optional.empty();
  }

  private Pending dequeue(long id) {
    timers.cancel(new TimedOut(id));
    return backlog.remove(id);
  }

  private void again(long id) {
    Pending pending = changes.getOrDefault(id, questions.get(id));
    if (id == opening) {
      group.tell(new OpenSession(id, replies));
    } else if (pending == null) {
      return; // it has timed out or been answered
    } else if (pending.isBatch() && !pending.mayBeApplied && pending.isWithdrawn.getAsBoolean()) {
      end(id, Batcher.NONE_APPLIED);
    } else if (!pending.isBatch() && pending.isWithdrawn.getAsBoolean()) {
      timers.startSingleTimer(new TimedOut(id), Duration.ZERO);
    } else if (pending.call.ask() instanceof Change<?>) {
      submit(pending, new Propose(pending.session, id, pending.bytes, replies));
    } else if (pending.call.ask() instanceof Awaited<?>) {
      waiters.get().ifPresentOrElse(waiter -> await(id, pending, waiter), () -> later(id, PAUSE));
    } else {
      submit(pending, new Read(id, ReadPolicy.LINEARIZABLE, pending.bytes, replies));
    }
  }

  /**
   * The first attempt skips the forwarder, which starts an actor per request. The forwarder would
   * ask the same member, which replies within the same timeout once it has recovered.
   */
  private void submit(Pending pending, Request request) {
    pending.skippedForwarder = member.isPresent() && !pending.wasSubmitted;
    pending.wasSubmitted = true;
    if (pending.skippedForwarder) {
      member.get().tell(request);
    } else {
      group.tell(request);
    }
  }

  private void await(long id, Pending question, ActorRef<StateKeeper.Message> waiter) {
    Optional<String> tooLarge = frame.checkRequest(question.bytes.length(), waiter);
    if (tooLarge.isPresent()) {
      end(id, new Refused<>(tooLarge.get()));
      return;
    }
    boolean isChild = waiter.path().parent().equals(getContext().getSelf().path());
    if (!isChild) { // a child is watched already, and this actor stops with it
      getContext().watchWith(waiter, new WaiterStopped(waiter));
    }
    question.lastFailure = "there is no answer yet";
    long left = question.left() - 2 * StateKeeper.SWEEP.toNanos();
    waiter.tell(new Await(id, question.bytes, TimeUnit.NANOSECONDS.toMillis(left), answers));
    // A local waiter replies before that. Another node may have crashed, so ask the next one too.
    question.isRemote = !isChild;
    question.waiter = waiter;
    later(id, isChild ? StateKeeper.HOLD.multipliedBy(2) : attemptTimeout);
  }

  /**
   * The pause matters: Pekko answers each watch of a rejoining node's actor with its termination.
   */
  private void repeatQueriesOf(ActorRef<StateKeeper.Message> stopped) {
    questions.forEach(
        (id, query) -> {
          if (stopped.equals(query.waiter)) {
            later(id, PAUSE);
          }
        });
  }

  /** Until its last hold, only the timer repeats a remote query, or its copies would multiply. */
  private void notYet(long id) {
    Pending question = questions.get(id);

    if (question != null && (!question.isRemote || question.left() <= StateKeeper.HOLD.toNanos())) {
      again(id);
    }
  }

  private void later(long id, Duration pause) {
    timers.startSingleTimer(new Retry(id), pause);
  }

  private void replied(ReplicatedLog.Reply reply) {
    long id = reply.id();
    Pending pending = changes.getOrDefault(id, questions.get(id));
    switch (reply) {
      case SessionOpened(long asked, long opened) -> {
        opening = 0;
        session = opened;
        send();
      }
      case Applied(long asked, long index, Bytes result) -> answered(id, result);
      case Value(long asked, long index, Bytes result) -> answered(id, result);
      case SessionExpired(long asked, long expired) when pending != null -> {
        session = session == expired ? 0 : session;
        if (pending.mayBeApplied) {
          end(
              id,
              new Unknown<>(
                  "the session or its cached reply has expired; the previous attempt ended with: "
                      + pending.lastFailure));
        } else {
          unsent.add(id);
        }
        send();
      }
      case NotLeader redirect when pending != null && pending.skippedForwarder -> again(id);
      case ReplicatedLog.Refused refused when refused.lasting() ->
          end(
              id,
              pending != null && pending.isInDoubt()
                  ? new Unknown<>(refused.why())
                  : new Refused<>(refused.why()));
      case ReplicatedLog.Refused refused when changes.containsKey(id) && mayDefer(pending) ->
          defer(id, pending, refused.why());
      case NotLeader none when pending != null && !pending.mayBeApplied && pending.isLastTry() ->
          end(id, new NotDone<>(GroupErrors.reason(reply)));
      default -> {
        if (pending != null) {
          pending.mayBeApplied |= reply instanceof ReplicatedLog.Unknown;
          pending.lastFailure = GroupErrors.reason(reply);
        } else if (id == opening) {
          unsent.forEach(waiting -> changes.get(waiting).lastFailure = GroupErrors.reason(reply));
        }
        later(id, PAUSE);
      }
    }
  }

  private boolean mayDefer(Pending change) {
    return form instanceof Batch.Form && change.queueClass() != QueueClass.RENEWAL;
  }

  private void answered(long id, Bytes result) {
    if (changes.containsKey(id)) {
      roundTrip.answered(changes.get(id).admittedAt, host.node().monotonic().nanos());
    }
    end(id, Pending.outcomeOf(form, result));
  }

  /** Times a request out. A change that was sent may still be applied. */
  private void late(long id) {
    Pending pending = changes.getOrDefault(id, questions.get(id));
    boolean sent = changes.containsKey(id) && !unsent.contains(id);
    end(id, sent ? new Unknown<>(pending.lastFailure) : new NotDone<>(pending.lastFailure));
  }

  private void end(long id, Outcome<Object> outcome) {
    Pending change = changes.remove(id);
    Pending ended = change == null ? questions.remove(id) : change;
    if (ended != null) {
      unsent.remove(id);
      timers.cancel(new TimedOut(id));
      timers.cancel(new Retry(id));
      ended.finish(outcome);
      send();
    }
  }
}
