package dev.troupe.transactions.calls;

import dev.troupe.core.actor.Actors;
import dev.troupe.core.extension.Troupe;
import dev.troupe.core.idempotent.RequestKey;
import dev.troupe.core.node.MonotonicClock;
import dev.troupe.core.runner.Call;
import dev.troupe.transactions.calls.CallProtocol.Discard;
import dev.troupe.transactions.calls.CallProtocol.Drain;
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
import org.jspecify.annotations.Nullable;

/** The actor that holds a node's calls, as the package describes. */
final class CallTracker {
  private static final Duration TICK = Duration.ofMillis(500);

  /** How long an outcome is kept for a shard that is recovering, here or elsewhere. */
  private static final Duration OUTCOME_TTL = Duration.ofHours(1);

  /** How long a stored outcome is kept for duplicates of its request that are in flight. */
  private static final Duration STORED_TTL = Duration.ofSeconds(30);

  /** How long a shard has to collect an outcome. Then a success is sent to its saga. */
  private static final Duration STORE_TIMEOUT = Duration.ofSeconds(10);

  /** The same in a shutdown, which has little time. */
  private static final Duration DRAIN_STORE_TIMEOUT = Duration.ofSeconds(2);

  /**
   * How long a member that may have an open call can fail to reply, unless it is downed earlier.
   */
  private static final Duration SILENCE_TIMEOUT = Duration.ofMinutes(1);

  private static final CallOutcome OPEN = CallOutcome.of(Kind.OPEN, "");
  private static final CallOutcome NOT_STARTED =
      CallOutcome.of(Kind.NOT_STARTED, "it is moving to another node");

  private sealed interface State {}

  /** Another node may have the call. The time is that of the start, or when it was last open. */
  private record Searching(Start start, long at) implements State {}

  /** The call is open here, or waits for a permit. */
  private record Calling(Start start, Call<CallOutcome> call) implements State {}

  /**
   * The outcome is known, and perhaps not stored.
   *
   * @param unsent present while this node has a success that it may have to send to the saga
   */
  private record Settled(
      CallOutcome outcome, Optional<ActorRef<Message>> holder, Optional<Start> unsent, long at)
      implements State {}

  private record Retained(CallOutcome outcome, long at) implements State {}

  private final ActorRef<Message> self;
  private final ActorRef<ServiceReply.Confirmed> confirmations;
  private final TimerScheduler<Message> timers;
  private final Consumer<List<Address>> handOverTo;
  private final Supplier<List<String>> services;
  private final OtherTrackers others;
  private final MonotonicClock clock;
  private final Map<RequestKey, State> requests = new LinkedHashMap<>();
  private final Map<String, RequestKey> searchesByStep = new LinkedHashMap<>();
  private final Map<Address, List<String>> servicesByMember = new LinkedHashMap<>();
  private final Set<RequestKey> toQuery = new LinkedHashSet<>();
  private final List<CompletableFuture<Done>> drains = new ArrayList<>();
  private boolean isQuerying;
  private int successesInFlight;

  /**
   * @param handOverTo moves this node's shards away, given the members that can adopt its calls
   * @param services returns the names of the services that this node runs
   */
  static Behavior<Message> create(
      Consumer<List<Address>> handOverTo, Supplier<List<String>> services) {
    return Actors.withTimers(
        (context, timers) ->
            Behaviors.receiveMessage(
                new CallTracker(context, timers, handOverTo, services)::receive));
  }

  private CallTracker(
      ActorContext<Message> context,
      TimerScheduler<Message> timers,
      Consumer<List<Address>> handOverTo,
      Supplier<List<String>> services) {
    this.self = context.getSelf();
    this.confirmations =
        context.messageAdapter(ServiceReply.Confirmed.class, it -> new Stored(it.request()));
    this.timers = timers;
    this.handOverTo = handOverTo;
    this.services = services;
    this.others = new OtherTrackers(context.getSystem());
    this.clock = Troupe.get(context.getSystem()).node().monotonic();
  }

  private Behavior<Message> receive(Message message) {
    switch (message) {
      case Start it -> start(it);
      case Withdraw it -> withdraw(it.request());
      case Discard it -> discard(it.request());
      case Stored it -> stored(it.request());
      case SuccessStored it -> {
        successesInFlight--;
        stored(it.request());
      }
      case Reported it -> reported(it);
      case SucceededAfterAbandonment it -> succeededLate(it.start(), it.outcome());
      case Query it ->
          it.replyTo()
              .tell(new QueryReply(self, isDraining(), services.get(), find(it.requests())));
      case Queried it -> queried(it);
      case Drain it -> {
        drains.add(it.drained());
        List.copyOf(requests.keySet()).forEach(this::withdraw);
      }
      case Tick it -> tick();
    }
    if (!toQuery.isEmpty()) {
      query();
    }
    if (isDraining()
        && successesInFlight == 0
        && requests.values().stream().noneMatch(this::delaysShutdown)) {
      drains.forEach(it -> it.complete(Done.done()));
    } else if (!requests.isEmpty() && !timers.isTimerActive(new Tick())) {
      timers.startSingleTimer(new Tick(), TICK);
    }
    return Behaviors.same();
  }

  private void start(Start start) {
    RequestKey key = start.request();
    State state = requests.get(key);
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
    StepRunners.observe(call, outcome -> self.tell(new Reported(start.request(), call, outcome)));
    call.onSuccessAfterAbandonment(it -> self.tell(new SucceededAfterAbandonment(start, it)));
  }

  private void reported(Reported report) {
    if (requests.get(report.request()) instanceof Calling it && it.call().equals(report.call())) {
      if (report.outcome().kind() == Kind.OPEN) {
        it.start().listener().accept(report.outcome());
      } else {
        end(it.start(), report.outcome(), Optional.empty());
      }
    }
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
      var reply = new ServiceReply.Settled(start.request(), outcome, confirmations);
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

  private List<Found> find(List<Wanted> wanted) {
    var openSteps = new LinkedHashSet<String>();
    for (State state : requests.values()) {
      if (state instanceof Calling it) {
        openSteps.add(it.start().step());
      }
    }
    var found = new ArrayList<Found>();
    for (Wanted one : wanted) {
      if (requests.get(one.request()) instanceof Settled it) {
        found.add(new Found(one.request(), it.outcome()));
      } else if (requests.get(one.request()) instanceof Retained it) {
        found.add(new Found(one.request(), it.outcome()));
      } else if (openSteps.contains(one.step())) {
        found.add(new Found(one.request(), OPEN));
      }
    }
    return found;
  }

  private void tick() {
    searchesByStep.values().removeIf(it -> !requests.containsKey(it));
    requests.keySet().stream()
        .filter(it -> isUncollected(requests.get(it)))
        .toList()
        .forEach(this::send);
    requests.values().removeIf(this::hasExpired);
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
    servicesByMember.keySet().retainAll(query.silent());
    query.withoutTracker().forEach(it -> servicesByMember.put(it, List.of()));
    query
        .replies()
        .forEach(it -> servicesByMember.put(it.tracker().path().address(), it.services()));
    for (RequestKey key : query.requests()) {
      if (requests.get(key) instanceof Searching it) {
        adoptOrCall(it, query);
      }
    }
    if (isDraining()) {
      handOverTo.accept(
          query.replies().stream()
              .filter(it -> !it.draining())
              .map(it -> it.tracker().path().address())
              .toList());
    }
  }

  private void adoptOrCall(Searching search, Queried query) {
    RequestKey key = search.start().request();
    for (QueryReply reply : query.replies()) {
      var found = reply.calls().stream().filter(it -> it.request().equals(key)).findAny();
      if (found.isPresent() && found.get().outcome().settlesRequest()) {
        end(search.start(), found.get().outcome(), Optional.of(reply.tracker()));
        return;
      } else if (found.isPresent()) {
        requests.put(key, new Searching(search.start(), clock.nanos()));
        return;
      }
    }
    if (query.silent().stream().noneMatch(it -> mayHave(it, search))
        || hasElapsed(search.at(), SILENCE_TIMEOUT)) {
      call(search.start());
    }
  }

  /** Every request of another node is searched for, so only that service's nodes may delay it. */
  private boolean mayHave(Address member, Searching search) {
    var known = Optional.ofNullable(servicesByMember.get(member));
    return known.isEmpty()
        || search.start().remote().filter(it -> !known.get().contains(it.service())).isEmpty();
  }

  private boolean isDraining() {
    return !drains.isEmpty();
  }

  private boolean isUncollected(@Nullable State state) {
    return state instanceof Settled it
        && hasElapsed(it.at(), isDraining() ? DRAIN_STORE_TIMEOUT : STORE_TIMEOUT);
  }

  private boolean delaysShutdown(State state) {
    return switch (state) {
      case Searching it -> true;
      case Calling it -> true;
      case Settled it -> it.unsent().isPresent() || !hasElapsed(it.at(), STORE_TIMEOUT);
      case Retained it -> false;
    };
  }

  private boolean hasExpired(State state) {
    return (state instanceof Settled it && hasElapsed(it.at(), OUTCOME_TTL))
        || (state instanceof Retained old && hasElapsed(old.at(), STORED_TTL));
  }

  private boolean hasElapsed(long since, Duration time) {
    return clock.nanos() - since >= time.toNanos();
  }
}
