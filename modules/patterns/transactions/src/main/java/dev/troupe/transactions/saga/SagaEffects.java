package dev.troupe.transactions.saga;

import dev.troupe.core.idempotent.RequestKey;
import dev.troupe.core.node.Discovery;
import dev.troupe.core.node.Peers;
import dev.troupe.transactions.saga.Saga.AwaitEnd;
import dev.troupe.transactions.saga.Saga.CompensationDecided;
import dev.troupe.transactions.saga.Saga.DeadlinePassed;
import dev.troupe.transactions.saga.Saga.Event;
import dev.troupe.transactions.saga.Saga.SagaAbandoned;
import dev.troupe.transactions.saga.Saga.SagaEnded;
import dev.troupe.transactions.saga.Saga.SagaParked;
import dev.troupe.transactions.saga.Saga.SagaResumed;
import dev.troupe.transactions.saga.Saga.SagaStarted;
import dev.troupe.transactions.saga.Saga.SagaTurned;
import dev.troupe.transactions.saga.Saga.StepDecided;
import dev.troupe.transactions.saga.Saga.StepEvent;
import dev.troupe.transactions.saga.Saga.StepRetried;
import dev.troupe.transactions.saga.SagaShard.AttemptTimedOut;
import dev.troupe.transactions.saga.SagaShard.DeadlineDue;
import dev.troupe.transactions.saga.SagaShard.DeliveryDue;
import dev.troupe.transactions.saga.SagaShard.RetryDue;
import dev.troupe.transactions.saga.SagaState.RetryDecision.Exhausted;
import dev.troupe.transactions.saga.SagaState.RetryDecision.Obsolete;
import dev.troupe.transactions.saga.SagaState.RetryDecision.RetryAfterDelay;
import dev.troupe.transactions.saga.scheduling.SagaTimers;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeoutException;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.ActorRef;

/**
 * The side effects of a shard after its events are persisted: requests, timers and notifications.
 */
final class SagaEffects {

  private static final Duration RESEND_DELAY = Duration.ofSeconds(2);

  /** Limits a shard to 100 resends a second, however many sagas wait for a deploy. */
  private static final Duration RESEND_SPACING = Duration.ofMillis(10);

  private final Optional<SagaHost> host;
  private final int shard;
  private final SagaTrace trace;
  private final Discovery discovery;
  private final SagaSettings settings;
  private final RandomGenerator jitter;
  private final ActorRef<Participant.Reply> replies;
  private final SagaTimers<SagaShard.Message> timers;
  private final TreeMap<String, Peers<Participant.Perform>> participants = new TreeMap<>();
  private final Waiters waiting;
  private final ParticipantQueues queues = new ParticipantQueues();
  private final SentRequests sent = new SentRequests();
  private final Optional<ShardCalls> calls;

  /** The requests whose current attempt has not ended. */
  private final Set<RequestKey> inFlight = new LinkedHashSet<>();

  private Runnable drained;
  private int deadLetters = -1;

  /**
   * @param replies receives the replies of the participants
   */
  SagaEffects(
      SagaShard.Spec spec,
      ActorRef<SagaShard.Message> self,
      ActorRef<Participant.Reply> replies,
      SagaTimers<SagaShard.Message> timers) {
    this.host = spec.host();
    this.calls = host.map(it -> new ShardCalls(it.calls(), self));
    this.shard = spec.shard();
    this.trace = new SagaTrace(spec.node().trace());
    this.discovery = spec.node().discovery();
    this.settings = spec.settings();
    this.jitter = spec.node().random("saga-" + shard);
    this.replies = replies;
    this.timers = timers;
    this.waiting = new Waiters(settings.mostWaiting());
    // Start discovery now, or the first request would be lost.
    var names = spec.definitions().participants();
    names.stream()
        .filter(it -> !LocalStep.isLocal(it))
        .filter(name -> host.filter(it -> it.calls().serves(name)).isEmpty())
        .forEach(this::participant);
  }

  /** A stored request can name a participant that no definition has any more. */
  private Peers<Participant.Perform> participant(String name) {
    return participants.computeIfAbsent(
        name,
        unknown -> {
          Peers<Participant.Perform> peers = discovery.peers(Participant.key(name));
          peers.find(settings.home(name));
          return peers;
        });
  }

  /** Performs the side effects of persisted events. */
  void run(SagaState state, List<Event> events, Instant now) {
    events.forEach(trace::report);
    SequencedSet<RequestKey> requests = new LinkedHashSet<>();
    for (Event event : events) {
      switch (event) {
        case StepDecided e -> requests.add(e.request().key());
        case CompensationDecided e -> requests.add(e.request().key());
        case StepRetried e -> state.table().requestOf(e).ifPresent(it -> requests.add(it.key()));
        case SagaResumed e -> requests.addAll(state.table().awaited(e.saga()));
        case SagaStarted e -> {
          reportIfStranded(state, e.saga());
          awaitDeadline(state, e.saga(), now);
        }
        case SagaParked e -> waiting.notifyOf(state.table(), e.saga());
        case SagaAbandoned e -> end(state, e.saga());
        case SagaEnded e -> end(state, e.saga());
        case StepEvent e -> endRequest(state, e);
        case SagaTurned e -> {} // its consequences have their own events
        case DeadlinePassed e -> {} // likewise
      }
    }
    boolean isResumed = events.stream().anyMatch(SagaResumed.class::isInstance);
    if (host.filter(SagaHost::isPaused).isEmpty()) { // or else as after a restart
      requests.forEach(key -> send(state, key, isResumed, now));
    }
    calls.ifPresent(
        it -> events.stream().map(Event::saga).distinct().forEach(id -> it.update(state, id)));
    measure(state);
    if (drained != null && inFlight.isEmpty()) {
      drained.run();
    }
  }

  private void endRequest(SagaState state, StepEvent end) {
    Optional<Progress> saga = state.table().find(end.saga());
    saga.ifPresent(sent::withdrawEnded);
    if (end instanceof Saga.StepDone
        && saga.flatMap(it -> it.findStep(end.step()))
            .filter(StepProgress::isLateWhileCompensating)
            .isPresent()) {
      trace.succeededLate(end);
    }
    var wait = state.table().requestOf(end).filter(it -> it.waitsUntil().isPresent());
    wait.ifPresent(it -> timers.cancel(it.key()));
  }

  /**
   * Sends no more requests, and reports when the outcomes of the current attempts are persisted.
   */
  void drain(Runnable then) {
    drained = then;
    withdrawCalls();
  }

  /** Describes a step that will end, or be sent again, without any time being skipped. */
  Optional<String> openStep(SagaState state) {
    var resent = timers.messages(SagaShard.ResendDue.class).map(SagaShard.ResendDue::key);
    return Stream.concat(
            inFlight.stream().flatMap(it -> state.table().asked(it).stream()),
            resent
                .flatMap(it -> state.table().asked(it).stream())
                .filter(it -> mayBeAnswered(state, it)))
        .filter(it -> !lacksParticipant(it))
        .findFirst()
        .map(it -> "the step '%s' of the saga %s".formatted(it.name(), it.id().client()));
  }

  /** A participant that has refused to read a request would do so again. */
  private boolean mayBeAnswered(SagaState state, PendingRequest asked) {
    return state
        .table()
        .setbacks()
        .of(asked.id())
        .filter(it -> it.kind() == Setback.Kind.DRAINING || it.equals(absent(asked)))
        .isPresent();
  }

  private boolean lacksParticipant(PendingRequest asked) {
    String participant = asked.request().participant();
    return isHosted(asked)
        && !LocalStep.isLocal(participant)
        && !host.orElseThrow().calls().serves(participant)
        && !host.orElseThrow().placement().isStarted(actorOf(asked));
  }

  private static Setback absent(PendingRequest asked) {
    String reason = "no node runs the participant '%s'".formatted(asked.request().participant());
    return new Setback(Setback.Kind.NOT_DEPLOYED, reason);
  }

  void withdrawCalls() {
    calls.ifPresent(ShardCalls::withdrawAll);
    sent.withdrawAll();
  }

  /** Drops the timers and the waiters of a saga that leaves the heap. Those ask again. */
  void release(SagaState state, RequestKey saga) {
    state.table().awaited(saga).forEach(timers::cancel);
    end(state, saga);
  }

  void measure(SagaState state) {
    if (deadLetters != state.table().setbacks().deadLetters()) {
      deadLetters = state.table().setbacks().deadLetters();
      host.ifPresent(it -> it.deadLetters(shard, deadLetters));
    }
  }

  /**
   * Resends the pending requests of a recovered saga, each with its full timeout.
   *
   * @return whether a request was sent, so that a reply or a timeout will follow
   */
  boolean resend(SagaState state, RequestKey saga, Instant now) {
    Optional<Progress> found = state.table().find(saga);
    if (reportIfStranded(state, saga)) {
      return false;
    }
    List<RequestKey> awaited = state.table().awaited(saga);
    awaited.forEach(key -> send(state, key, true, now));
    awaitDeadline(state, saga, now);
    return !awaited.isEmpty()
        && found.filter(s -> s.status() != SagaStatus.PARKED && !s.isWaiting()).isPresent();
  }

  /** Returns whether the saga waits for a build that has its version. */
  private boolean reportIfStranded(SagaState state, RequestKey saga) {
    var stranded = state.table().find(saga).filter(state::awaitsDefinition);
    if (stranded.isPresent()) {
      var setback = Setback.noDefinition(stranded.get().version());
      state.table().setbacks().add(stranded.get(), setback);
      trace.waiting(stranded.get(), setback.reason());
      measure(state);
    }
    return stranded.isPresent();
  }

  /** Sends or resends a request, unless its saga is parked. */
  void send(SagaState state, RequestKey key, boolean isResent, Instant now) {
    var asked = state.table().asked(key).filter(it -> drained == null);
    var action = asked.flatMap(state::action);
    if (action.isEmpty()) {
      return;
    }
    if (!state.isCall(asked.get().request())) {
      send(asked.get(), action.get(), now);
    } else if (inFlight.add(key)) {
      timers.cancel(key);
      Step step = state.definition(asked.get().saga()).orElseThrow().step(asked.get().name());
      calls.orElseThrow().start(asked.get(), step, isResent);
    }
  }

  /** Resends a request without an attempt, unless its failure has arrived meanwhile. */
  void sendAgain(SagaState state, RequestKey key, Instant now) {
    if (!isBackingOff(key)) {
      send(state, key, true, now);
    }
  }

  private boolean isBackingOff(RequestKey key) {
    return timers.pending(key).filter(RetryDue.class::isInstance).isPresent();
  }

  private void send(PendingRequest asked, Step.Action action, Instant now) {
    Request request = asked.request();
    if (request.waitsUntil().isPresent()) {
      timers.start(
          request.key(),
          new RetryDue(request.key()),
          Duration.between(now, request.waitsUntil().get()));
      return;
    }
    var perform =
        new Participant.Perform(
            request.key(),
            asked.id().toString(),
            asked.name(),
            request.what(),
            isHosted(asked) ? StartTime.addTo(request.facts(), asked.saga()) : request.facts(),
            replies);
    String to = request.participant();
    var timedOut = new AttemptTimedOut(request.key(), asked.step().attempts());
    inFlight.add(request.key());
    if (isHosted(asked)) {
      Optional<ActorRef<?>> service = remoteService(asked);
      host.orElseThrow().placement().request(actorOf(asked), perform, sent.add(asked));
      awaitReply(timedOut, service, action.timeout());
    } else {
      participant(to).tell(settings.home(to), perform);
      timers.start(request.key(), timedOut, action.timeout());
    }
  }

  /** A long timeout runs in parts, so that a request whose receiver has gone is resent promptly. */
  private void awaitReply(AttemptTimedOut attempt, Optional<ActorRef<?>> service, Duration left) {
    if (left.compareTo(RESEND_DELAY) <= 0) {
      timers.start(attempt.key(), attempt, left);
    } else {
      var due = new DeliveryDue(attempt, service, left.minus(RESEND_DELAY));
      timers.start(attempt.key(), due, RESEND_DELAY);
    }
  }

  /** Starts the next part of a timeout, unless the request's receiver has gone. */
  boolean keepsWaiting(SagaState state, DeliveryDue due) {
    var asked = state.table().asked(due.attempt().key()).orElse(null);
    if (asked == null) {
      return false;
    }
    Optional<ActorRef<?>> service = remoteService(asked);
    boolean isThere =
        host.orElseThrow().placement().isLocated(actorOf(asked))
            && (due.service().isEmpty() || due.service().equals(service));
    if (isThere) {
      awaitReply(due.attempt(), service, due.left());
    }
    return isThere;
  }

  private Optional<ActorRef<?>> remoteService(PendingRequest asked) {
    return host.orElseThrow().placement().remoteInstance(actorOf(asked));
  }

  private static String actorOf(PendingRequest asked) {
    return Participant.key(asked.request().participant()).name();
  }

  /** Returns the events that the outcome of a call leads to, or schedules its retry. */
  List<Event> called(SagaState state, RequestKey key, CallOutcome outcome, Instant now) {
    var asked = state.table().asked(key).orElse(null);
    String reason = outcome.reason();
    if (outcome.kind() != CallOutcome.Kind.OPEN) {
      replied(key);
    }
    if (asked == null) {
      return List.of();
    }
    return switch (outcome.kind()) {
      case OPEN -> {
        state.table().setbacks().add(asked.saga(), new Setback(Setback.Kind.FAILED, reason));
        yield List.of();
      }
      case DONE -> state.answered(new Participant.Done(key, outcome.result()), now);
      case REFUSED -> state.answered(new Participant.Refused(key, reason), now);
      case UNSTORABLE -> List.of(new SagaParked(asked.id(), reason, now));
      case FAILED -> {
        calls.orElseThrow().ended(asked, !host.orElseThrow().placement().isDraining());
        yield setBack(state, key, new Setback(Setback.Kind.FAILED, reason), now);
      }
      case UNREADABLE -> {
        calls.orElseThrow().ended(asked, false);
        yield asked.saga().pastDeadline() && state.isCompensatedAnyway(asked)
            ? state.giveUp(asked, now)
            : setBack(
                state,
                key,
                Setback.unreadable(asked.request().participant(), asked.request().what(), reason),
                now);
      }
      case NOT_STARTED -> notStarted(state, asked, reason, now);
    };
  }

  private List<Event> notStarted(
      SagaState state, PendingRequest asked, String reason, Instant now) {
    RequestKey key = asked.request().key();
    boolean wasResent = calls.orElseThrow().ended(asked, false);
    if (wasResent || !state.isCompensatedAnyway(asked)) {
      return setBack(state, key, new Setback(Setback.Kind.DRAINING, reason), now);
    }
    String other = asked.saga().turned() ? "the saga was cancelled" : "a parallel step failed";
    String cause = asked.saga().pastDeadline() ? "the deadline passed" : other;
    return asked.step().attempts() > 1
        ? state.giveUp(asked, now)
        : state.answered(new Participant.Refused(key, cause + " before it was called"), now);
  }

  /** Returns the events that a participant's final reply leads to. */
  List<Event> replied(SagaState state, Participant.Reply reply, Instant now) {
    replied(reply.key());
    state
        .table()
        .asked(reply.key())
        .filter(this::isHosted)
        .ifPresent(it -> queues.replied(it.request(), now));
    return state.answered(reply, now);
  }

  /** Cancels the timer of a request that has a final reply. */
  private void replied(RequestKey key) {
    inFlight.remove(key);
    timers.cancel(key);
  }

  /**
   * Treats {@code Overloaded} as a timeout that comes early, unless the host's participant sent it.
   */
  List<Event> overloaded(SagaState state, RequestKey key, Instant now) {
    inFlight.remove(key);
    var asked = state.table().asked(key);
    if (asked.filter(this::isHosted).isPresent()) {
      String reason =
          "a participant on another node is shutting down or cannot read the request: see its log";
      return setBack(state, key, new Setback(Setback.Kind.NOT_DEPLOYED, reason), now);
    }
    return asked.map(it -> attemptFailed(state, key, it.step().attempts(), now)).orElse(List.of());
  }

  private boolean isHosted(PendingRequest asked) {
    return host.filter(it -> it.id().equals(settings.homes().get(asked.request().participant())))
        .isPresent();
  }

  List<Event> attemptTimedOut(SagaState state, RequestKey key, int attempt, Instant now) {
    var pending = state.table().asked(key);
    var timeout =
        pending
            .flatMap(state::action)
            .filter(Step.Action::hasDefaultRetry)
            .map(Step.Action::timeout);
    if (timeout.isPresent() && queues.isQueued(pending.get().request(), now.minus(timeout.get()))) {
      timers.start(key, new AttemptTimedOut(key, attempt), timeout.get());
      return List.of();
    }
    inFlight.remove(key);
    return state
        .table()
        .asked(key)
        .filter(it -> it.saga().isActive() && it.step().attempts() == attempt)
        .flatMap(
            asked -> host.map(it -> setBack(state, key, explainTimeout(state, it, asked), now)))
        .orElseGet(() -> attemptFailed(state, key, attempt, now));
  }

  private Setback explainTimeout(SagaState state, SagaHost node, PendingRequest asked) {
    String participant = asked.request().participant();
    String actor = actorOf(asked);
    if (node.placement().isDraining()) {
      return new Setback(Setback.Kind.DRAINING, "its node is shutting down");
    }
    if (node.placement().isMoving(actor)) {
      return new Setback(
          Setback.Kind.DRAINING, "'%s' is moving to another node".formatted(participant));
    }
    if (isHosted(asked) && !node.placement().isLocated(actor)) {
      trace.waiting(asked.saga(), absent(asked).reason());
      return absent(asked);
    }
    String reason =
        "'%s' did not reply to '%s' in time".formatted(participant, asked.request().what());
    node.failures().attemptFailed(asked.id(), new TimeoutException(reason));
    if (isHosted(asked) && remoteService(asked).isPresent()) {
      // A service acknowledges each request and reports each failure, so this one was lost.
      return new Setback(Setback.Kind.DRAINING, reason);
    }
    // The failure of a call that outlasted its attempt says more than this timeout.
    return state
        .table()
        .setbacks()
        .of(asked.id())
        .filter(it -> it.kind() == Setback.Kind.FAILED)
        .orElse(new Setback(Setback.Kind.FAILED, reason));
  }

  /** Records why a request has no reply, and schedules its retry. */
  List<Event> setBack(SagaState state, RequestKey key, Setback setback, Instant now) {
    inFlight.remove(key);
    var asked = state.table().asked(key).filter(it -> state.action(it).isPresent());
    // A resend that has crossed a failure is acknowledged too, which must not end the backoff.
    if (asked.isEmpty() || setback.kind() != Setback.Kind.FAILED && isBackingOff(key)) {
      return List.of();
    }
    state.table().setbacks().add(asked.get().saga(), setback);
    if (setback.kind() == Setback.Kind.FAILED
        && host.filter(it -> it.placement().isDraining()).isEmpty()) {
      return attemptFailed(state, key, asked.get().step().attempts(), now);
    }
    timers.start(
        key,
        new SagaShard.ResendDue(key),
        RESEND_DELAY.plus(RESEND_SPACING.multipliedBy(deadLetters)));
    return List.of();
  }

  /** Schedules a retry, unless the attempt was the last. */
  private List<Event> attemptFailed(SagaState state, RequestKey key, int attempt, Instant now) {
    return switch (state.attemptTimedOut(key, attempt, jitter.nextDouble(), now)) {
      case RetryAfterDelay(var delay) -> {
        timers.start(key, new RetryDue(key), delay);
        yield List.of();
      }
      case Exhausted(var events) -> events;
      case Obsolete() -> List.of();
    };
  }

  void awaitDeadline(SagaState state, RequestKey saga, Instant now) {
    state
        .table()
        .find(saga)
        .filter(s -> !s.status().ended() && !s.pastDeadline())
        .flatMap(s -> s.untilDeadline(now))
        .ifPresent(left -> timers.start(new DeadlineDue(saga), new DeadlineDue(saga), left));
  }

  /**
   * Starts the deadline timers of recovered sagas without waiting for their recovery permits. Sagas
   * that are already overdue do wait, or a long outage would end in a burst of compensations.
   */
  void awaitFutureDeadlines(SagaState state, Instant now) {
    state.table().all().stream()
        .filter(saga -> saga.untilDeadline(now).filter(Duration::isPositive).isPresent())
        .forEach(saga -> awaitDeadline(state, saga.id(), now));
  }

  void await(SagaState state, AwaitEnd request) {
    waiting.add(state.table(), request);
  }

  /**
   * A caller resends {@link SpreadOrchestrator.Run} as a start, and then waits at another address.
   */
  void stopAwaiting(Saga.Start resent) {
    waiting.remove(resent.id(), resent.replyTo());
  }

  private void end(SagaState state, RequestKey saga) {
    timers.cancel(new DeadlineDue(saga));
    sent.withdraw(saga);
    waiting.notifyOf(state.table(), saga);
  }
}
