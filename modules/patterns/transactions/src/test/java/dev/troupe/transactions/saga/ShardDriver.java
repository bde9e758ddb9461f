package dev.troupe.transactions.saga;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import dev.troupe.core.idempotent.RequestKey;
import dev.troupe.transactions.saga.Saga.Event;
import dev.troupe.transactions.saga.Saga.OperatorReply;
import dev.troupe.transactions.saga.Saga.StartReply;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;

/** Drives a shard's machine without an actor. */
final class ShardDriver {
  /** Loaded once, because some tests create thousands of drivers. */
  private static final Config SHIPPED = ConfigFactory.load();

  static final Instant START = Instant.parse("2026-01-01T00:00:00Z");
  static final String CLIENT = "saga|n1-0";

  final SagaSettings settings;
  final List<Event> events = new ArrayList<>();
  Definitions definitions;
  ShardEnvironment environment = ShardEnvironment.LOW_LEVEL;
  SagaState state;
  Instant now = START;
  private final List<Timer> timers = new ArrayList<>();
  private long timersStarted;
  private SagaMachine machine;

  /** The index of the first event of the last batch. */
  int batch;

  ShardDriver(String overrides, Definitions definitions) {
    this.settings = settings(overrides);
    this.definitions = definitions;
    this.state = new SagaState(settings, definitions, CLIENT, Optional.empty());
    goOn();
  }

  ShardDriver(SagaDefinition... definitions) {
    this("", Definitions.of(definitions));
  }

  static SagaSettings settings(String overrides) {
    return SagaSettings.from(
        ConfigFactory.parseString("troupe.saga { " + overrides + " }").withFallback(SHIPPED));
  }

  static RequestKey id(long sequence) {
    return new RequestKey("web", sequence);
  }

  private List<Event> handle(Input input) {
    Output output = machine.handle(input, now);
    if (!output.events().isEmpty()) {
      batch = events.size();
    }
    events.addAll(output.events());
    for (Action action : output.actions()) {
      switch (action) {
        case Action.StartTimer it -> timers.add(it.timer());
        case Action.CancelTimer it -> timers.remove(it.timer());
        case Action.Reply<?> it -> it.send();
        case Action.Enqueue it -> handle(it.input());
        default -> {}
      }
    }
    return output.events();
  }

  private <R> R ask(Function<Consumer<R>, Input> command) {
    var replies = new ArrayList<R>();
    handle(command.apply(replies::add));
    return replies.getFirst();
  }

  StartReply start(long sequence, String definition, Facts facts) {
    return ask(
        it ->
            new Input.Start(
                new Saga.Start(id(sequence), definition, facts, null), Optional.empty(), it));
  }

  StartReply start(long sequence) {
    return start(sequence, "order", Facts.of("item", "book"));
  }

  Progress saga(long sequence) {
    return state.table().find(id(sequence)).orElseThrow();
  }

  SagaStatus status(long sequence) {
    return saga(sequence).status();
  }

  StepStatus status(long sequence, String step) {
    return saga(sequence).step(step).status();
  }

  /** Returns the last request of a step. */
  Request request(long sequence, String step) {
    return saga(sequence).step(step).request().orElseThrow();
  }

  List<Event> done(long sequence, String step) {
    var key = request(sequence, step).key();
    return answer(new Participant.Done(key, Facts.of("receipt", step)));
  }

  List<Event> refuse(long sequence, String step) {
    return answer(new Participant.Refused(request(sequence, step).key(), "no " + step));
  }

  List<Event> expire(long sequence, String step) {
    return answer(new Participant.Expired(request(sequence, step).key()));
  }

  List<Event> answer(Participant.Reply reply) {
    return handle(new Input.Outcome(reply.key(), CallOutcome.of(reply)));
  }

  /** Lets all attempts of a step time out. */
  void silence(long sequence, String step) {
    RequestKey key = request(sequence, step).key();
    while (!attemptTimedOut(sequence, step)) {
      retry(key);
    }
  }

  /** Lets one attempt time out, and returns whether it was the last. */
  boolean attemptTimedOut(long sequence, String step) {
    RequestKey key = request(sequence, step).key();
    elapse(Timer.Kind.REPLY, key);
    return timer(Timer.Kind.BACKOFF, key).isEmpty();
  }

  /** Ends the backoff of a request. */
  List<Event> retry(RequestKey key) {
    return elapse(Timer.Kind.BACKOFF, key);
  }

  private Optional<Timer> timer(Timer.Kind kind, RequestKey subject) {
    return timers.stream()
        .filter(it -> it.kind() == kind && it.subject().equals(subject))
        .findAny();
  }

  private List<Event> elapse(Timer.Kind kind, RequestKey subject) {
    Optional<Timer> timer = timer(kind, subject);
    timer.ifPresent(timers::remove);
    return timer.map(it -> handle(new Input.Elapsed(it))).orElse(List.of());
  }

  void pass(Duration time) {
    now = now.plus(time);
  }

  List<Event> deadline(long sequence) {
    return elapse(Timer.Kind.DEADLINE, id(sequence));
  }

  OperatorReply resume(long sequence) {
    return ask(it -> new Input.Resume(new Saga.Resume(id(sequence), "ann", null), it));
  }

  OperatorReply abandon(long sequence) {
    return ask(it -> new Input.Abandon(new Saga.Abandon(id(sequence), "ann", "by hand", null), it));
  }

  /** Restarts the shard from its events alone. */
  void restart() {
    state = replayed(events, definitions);
    goOn();
  }

  /** Restarts the shard from a snapshot. */
  void restartFromSnapshot() {
    state = replayed(List.of(), definitions).restore(state.snapshot());
    goOn();
  }

  SagaState replayed(List<Event> history, Definitions known) {
    var fresh = new SagaState(settings, known, CLIENT, Optional.empty(), environment);
    history.forEach(fresh::apply);
    return fresh;
  }

  private void goOn() {
    timers.clear();
    machine =
        new SagaMachine(
            state,
            new Timers(() -> ++timersStarted),
            new Recovery(Integer.MAX_VALUE, Recovery.PERMIT_TIMEOUT),
            () -> 0.5);
    handle(new Input.Open());
  }
}
