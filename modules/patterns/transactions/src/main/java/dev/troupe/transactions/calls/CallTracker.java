package dev.troupe.transactions.calls;

import dev.troupe.core.actor.Actors;
import dev.troupe.core.extension.Troupe;
import dev.troupe.core.idempotent.RequestKey;
import dev.troupe.core.node.MonotonicClock;
import dev.troupe.core.runner.Call;
import dev.troupe.transactions.calls.CallProtocol.Discard;
import dev.troupe.transactions.calls.CallProtocol.Drain;
import dev.troupe.transactions.calls.CallProtocol.Earlier;
import dev.troupe.transactions.calls.CallProtocol.Found;
import dev.troupe.transactions.calls.CallProtocol.Message;
import dev.troupe.transactions.calls.CallProtocol.Queried;
import dev.troupe.transactions.calls.CallProtocol.Query;
import dev.troupe.transactions.calls.CallProtocol.QueryReply;
import dev.troupe.transactions.calls.CallProtocol.Reported;
import dev.troupe.transactions.calls.CallProtocol.Start;
import dev.troupe.transactions.calls.CallProtocol.Stored;
import dev.troupe.transactions.calls.CallProtocol.SucceededAfterAbandonment;
import dev.troupe.transactions.calls.CallProtocol.SuccessStored;
import dev.troupe.transactions.calls.CallProtocol.Tick;
import dev.troupe.transactions.calls.CallProtocol.Wanted;
import dev.troupe.transactions.calls.CallProtocol.Withdraw;
import dev.troupe.transactions.calls.TrackedCall.Calling;
import dev.troupe.transactions.calls.TrackedCall.Retained;
import dev.troupe.transactions.calls.TrackedCall.Searching;
import dev.troupe.transactions.calls.TrackedCall.Settled;
import dev.troupe.transactions.saga.CallOutcome;
import dev.troupe.transactions.saga.CallOutcome.Kind;
import dev.troupe.transactions.saga.ServiceReply;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.apache.pekko.Done;
import org.apache.pekko.actor.Address;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;

/** The actor that holds a node's calls, as the package describes. */
final class CallTracker {
  private static final Duration TICK = Duration.ofMillis(500);

  private static final CallOutcome OPEN = CallOutcome.of(Kind.OPEN, "");
  private static final CallOutcome NOT_STARTED =
      CallOutcome.of(Kind.NOT_STARTED, "it is moving to another node");

  private final ActorRef<Message> self;
  private final ActorRef<ServiceReply.Confirmed> confirmations;
  private final TimerScheduler<Message> timers;
  private final Consumer<List<Address>> handOverTo;
  private final OtherTrackers others;
  private final MonotonicClock clock;
  private final TrackerDelay delay;
  private final Map<RequestKey, TrackedCall> requests = new LinkedHashMap<>();
  private final Map<String, RequestKey> searchesByStep = new LinkedHashMap<>();
  private final Map<String, RequestKey> remoteCallsByStep = new LinkedHashMap<>();
  private final Set<RequestKey> toQuery = new LinkedHashSet<>();
  private final List<CompletableFuture<Done>> drains = new ArrayList<>();
  private boolean isQuerying;
  private int successesInFlight;

  /**
   * @param handOverTo moves this node's shards away, given the members that can adopt its calls
   * @param services returns the names of the services that this node runs
   */
  static Behavior<Message> create(
      Consumer<List<Address>> handOverTo, Supplier<List<String>> services, TrackerDelay delay) {
    return Actors.withTimers(
        (context, timers) ->
            Behaviors.receiveMessage(
                new CallTracker(context, timers, handOverTo, services, delay)::receive));
  }

  private CallTracker(
      ActorContext<Message> context,
      TimerScheduler<Message> timers,
      Consumer<List<Address>> handOverTo,
      Supplier<List<String>> services,
      TrackerDelay delay) {
    this.delay = delay;
    this.self = context.getSelf();
    this.confirmations =
        context.messageAdapter(ServiceReply.Confirmed.class, it -> new Stored(it.request()));
    this.timers = timers;
    this.handOverTo = handOverTo;
    this.others = new OtherTrackers(context.getSystem(), self, services);
    this.clock = Troupe.get(context.getSystem()).node().monotonic();
  }

  private Behavior<Message> receive(Message message) {
    switch (message) {
      case Start it -> {
        if (it.remote().isEmpty()) {
          delay.received();
        }
        start(it);
      }
      case Withdraw it -> withdraw(it.request());
      case Discard it -> discard(it.request());
      case Stored it -> stored(it.request());
      case SuccessStored it -> {
        successesInFlight--;
        stored(it.request());
      }
      case Reported it -> reported(it);
      case SucceededAfterAbandonment it -> succeededLate(it.start(), it.outcome());
      case Query it -> answer(it);
      case Queried it -> queried(it);
      case Drain it -> {
        drains.add(it.drained());
        List.copyOf(requests.keySet()).forEach(this::withdraw);
        if (!requests.isEmpty()) {
          query();
        }
      }
      case Tick it -> tick();
    }
    if (!toQuery.isEmpty()) {
      query();
    }
    if (isDraining()
        && successesInFlight == 0
        && requests.values().stream().noneMatch(it -> it.delaysShutdown(clock.nanos()))) {
      drains.forEach(it -> it.complete(Done.done()));
    } else if (!requests.isEmpty() && !timers.isTimerActive(new Tick())) {
      timers.startSingleTimer(new Tick(), TICK);
    }
    return Behaviors.same();
  }

  private void start(Start start) {
    RequestKey key = start.request();
    TrackedCall state = requests.get(key);
    if (state instanceof Settled it) {
      deliver(start, it.outcome());
    } else if (state instanceof Retained it) {
      deliver(start, it.outcome());
    } else if (state instanceof Calling it) {
      requests.put(key, new Calling(start, it.call()));
    } else if (state instanceof Searching it) {
      requests.put(key, new Searching(start, it.at()));
    } else if (isDraining()) {
      end(start, NOT_STARTED, Optional.empty());
    } else if (start.isResent()) {
      requests.put(key, new Searching(start, clock.nanos()));
      toQuery.add(key);
      // A step that is being compensated must not be called any more.
      Optional.ofNullable(searchesByStep.put(start.step(), key))
          .filter(earlier -> !earlier.equals(key))
          .ifPresent(this::withdraw);
    } else {
      call(start);
    }
  }

  private void call(Start start) {
    Call<CallOutcome> call = start.call().get();
    requests.put(start.request(), new Calling(start, call));
    RequestKey earlier = remoteCallsByStep.get(start.step());
    if (earlier != null && earlier.sequence() < start.request().sequence()) {
      dropSuccess(earlier);
    }
    if (start.remote().isPresent()) {
      remoteCallsByStep.put(start.step(), start.request());
    }
    StepRunners.observe(
        call,
        it ->
            self.tell(
                new Reported(start.request(), call, start.isFirst() ? it.asConclusive() : it)));
    call.onSuccessAfterAbandonment(it -> self.tell(new SucceededAfterAbandonment(start, it)));
  }

  private void reported(Reported report) {
    if (requests.get(report.request()) instanceof Calling it && it.call().equals(report.call())) {
      if (report.outcome().kind() == Kind.OPEN) {
        it.start().listener().accept(report.outcome());
      } else {
        end(it.start(), report.outcome(), Optional.empty());
        if (isSuperseded(it.start())) {
          dropSuccess(report.request());
        }
      }
    }
  }

  private void dropSuccess(RequestKey key) {
    if (requests.get(key) instanceof Settled it && it.unsent().isPresent()) {
      stored(key);
    }
  }

  /** Returns whether a later request of the step is about to be called, or adopted. */
  private boolean awaitsCompensation(Start succeeded) {
    RequestKey later = searchesByStep.get(succeeded.step());
    return later != null
        && requests.get(later) instanceof Searching
        && later.sequence() > succeeded.request().sequence();
  }

  private void end(Start start, CallOutcome outcome, Optional<ActorRef<Message>> holder) {
    if (outcome.settlesRequest()) {
      var unsent = Optional.of(start).filter(any -> outcome.isSuccess() && holder.isEmpty());
      requests.put(start.request(), new Settled(outcome, holder, unsent, clock.nanos()));
    } else {
      requests.remove(start.request());
    }
    deliver(start, outcome);
  }

  private void deliver(Start start, CallOutcome outcome) {
    start.listener().accept(outcome);
    if (outcome.settlesRequest()) {
      var reply = new ServiceReply(start.request(), outcome, confirmations);
      start.remote().ifPresent(it -> it.shard().tell(reply));
    }
  }

  /** Sends a success to its saga, unless that was done. */
  private void send(RequestKey key) {
    if (requests.get(key) instanceof Settled it && it.unsent().isPresent()) {
      requests.put(key, new Settled(it.outcome(), it.holder(), Optional.empty(), it.at()));
      successesInFlight++;
      it.unsent()
          .get()
          .store()
          .apply(it.outcome())
          .thenRun(() -> self.tell(new SuccessStored(key)));
    }
  }

  /** A saga that is resumed after an unstorable result calls its step again, with the same key. */
  private void stored(RequestKey key) {
    if (requests.get(key) instanceof Settled it) {
      discard(key);
      if (it.outcome().kind() != Kind.UNSTORABLE) {
        requests.put(key, new Retained(it.outcome(), clock.nanos()));
      }
    }
  }

  /** The success also stands for a later attempt, which has the same idempotency key. */
  private void succeededLate(Start start, CallOutcome outcome) {
    Start latest = start;
    if (requests.get(start.request()) instanceof Calling it) {
      it.call().withdraw();
      latest = it.start();
    } else if (requests.get(start.request()) instanceof Searching it) {
      latest = it.start();
    }
    end(latest, outcome, Optional.empty());
    send(start.request());
  }

  private void withdraw(RequestKey key) {
    if (requests.get(key) instanceof Searching it) {
      end(it.start(), NOT_STARTED, Optional.empty());
    } else if (requests.get(key) instanceof Calling it && it.call().withdraw()) {
      end(it.start(), NOT_STARTED, Optional.empty());
    }
  }

  private void discard(RequestKey key) {
    if (requests.get(key) instanceof Settled it) {
      requests.remove(key);
      it.holder().ifPresent(holder -> holder.tell(new Stored(key)));
    }
  }

  private void answer(Query query) {
    others.learn(query.sender());
    var openSteps = new LinkedHashSet<String>();
    var successes = new LinkedHashMap<String, RequestKey>();
    for (TrackedCall state : requests.values()) {
      if (state instanceof Calling it) {
        openSteps.add(it.start().step());
      } else if (state instanceof Settled it) {
        it.unsent().ifPresent(start -> successes.put(start.step(), start.request()));
      }
    }
    var reply = new QueryReply(others.self(), isDraining(), new ArrayList<>(), new ArrayList<>());
    for (Wanted one : query.requests()) {
      if (requests.get(one.request()) instanceof Settled it) {
        reply.calls().add(new Found(one.request(), it.outcome()));
      } else if (requests.get(one.request()) instanceof Retained it) {
        reply.calls().add(new Found(one.request(), it.outcome()));
      } else if (openSteps.contains(one.step())) {
        reply.calls().add(new Found(one.request(), OPEN));
      }
      Optional.ofNullable(successes.get(one.step()))
          .filter(it -> it.sequence() < one.request().sequence())
          .ifPresent(it -> reply.successes().add(new Earlier(one.request(), it)));
    }
    query.replyTo().tell(reply.bounded());
  }

  private void tick() {
    remoteCallsByStep.values().removeIf(it -> !requests.containsKey(it));
    searchesByStep.values().removeIf(it -> !requests.containsKey(it));
    for (RequestKey key : List.copyOf(requests.keySet())) {
      if (requests.get(key) instanceof Settled it
          && it.isUncollected(clock.nanos(), isDraining())
          && it.unsent().filter(this::awaitsCompensation).isEmpty()) {
        send(key);
      }
    }
    requests.values().removeIf(it -> it.hasExpired(clock.nanos()));
    requests.keySet().stream()
        .filter(it -> requests.get(it) instanceof Searching)
        .forEach(toQuery::add);
    if (isDraining()) {
      query(); // Finds out who can adopt the open calls.
    }
  }

  private void query() {
    if (!isQuerying) {
      isQuerying = true;
      var keys = toQuery.stream().limit(CallProtocol.MAX_KEYS).toList();
      keys.forEach(toQuery::remove);
      var wanted = new ArrayList<Wanted>();
      for (RequestKey key : keys) {
        if (requests.get(key) instanceof Searching it) {
          wanted.add(new Wanted(key, it.start().step()));
        }
      }
      others.query(wanted).thenAccept(self::tell);
    }
  }

  private void queried(Queried query) {
    isQuerying = false;
    others.learn(query);
    for (RequestKey key : query.requests()) {
      if (requests.get(key) instanceof Searching it) {
        adoptOrCall(it, query);
      }
    }
    if (isDraining()) {
      handOverTo.accept(
          query.replies().stream()
              .filter(it -> !it.draining())
              .map(it -> it.sender().address())
              .toList());
    }
  }

  private void adoptOrCall(Searching search, Queried query) {
    RequestKey key = search.start().request();
    for (QueryReply reply : query.replies()) {
      var found = reply.calls().stream().filter(it -> it.request().equals(key)).findAny();
      if (found.isPresent() && found.get().outcome().settlesRequest()) {
        end(search.start(), found.get().outcome(), Optional.of(reply.sender().tracker()));
        return;
      } else if (found.isPresent()) {
        requests.put(key, new Searching(search.start(), clock.nanos()));
        return;
      }
    }
    if (!others.isAwaited(query, search.start()) || search.hasTimedOut(clock.nanos())) {
      call(search.start());
      if (search.start().remote().isPresent()) {
        query.replies().forEach(it -> supersede(key, it));
      }
    }
  }

  /**
   * Reports that a compensation runs after the successes of its step; see {@link #isSuperseded}.
   */
  private static void supersede(RequestKey called, QueryReply reply) {
    reply.successes().stream()
        .filter(it -> it.request().equals(called))
        .forEach(it -> reply.sender().tracker().tell(new Stored(it.success())));
  }

  private boolean isDraining() {
    return !drains.isEmpty();
  }

  /**
   * A shard gives up on a service of another node at its deadline, and sends the compensation. That
   * runs after the open call, so it undoes the success, which has no result to record.
   */
  private boolean isSuperseded(Start succeeded) {
    RequestKey latest = remoteCallsByStep.getOrDefault(succeeded.step(), succeeded.request());
    return latest.sequence() > succeeded.request().sequence();
  }
}
