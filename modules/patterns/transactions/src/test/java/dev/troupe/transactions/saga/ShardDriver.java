package dev.troupe.transactions.saga;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import dev.troupe.core.idempotent.RequestKey;
import dev.troupe.transactions.saga.Saga.Event;
import dev.troupe.transactions.saga.Saga.OperatorReply;
import dev.troupe.transactions.saga.Saga.StartReply;
import dev.troupe.transactions.saga.SagaState.Decision;
import dev.troupe.transactions.saga.SagaState.RetryDecision;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Drives a shard's state without an actor: events are applied as soon as they are decided. */
final class ShardDriver {
  /** Loaded once, because some tests create thousands of drivers. */
  private static final Config SHIPPED = ConfigFactory.load();

  static final Instant START = Instant.parse("2026-01-01T00:00:00Z");
  static final String CLIENT = "saga|n1-0";

  final SagaSettings settings;
  final List<Event> events = new ArrayList<>();
  Definitions definitions;
  SagaState state;
  Instant now = START;

  /** The index of the first event of the last batch. */
  int batch;

  ShardDriver(String overrides, Definitions definitions) {
    this.settings = settings(overrides);
    this.definitions = definitions;
    this.state = new SagaState(settings, definitions, CLIENT, Optional.empty());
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

  List<Event> take(List<Event> decided) {
    if (!decided.isEmpty()) {
      batch = events.size();
    }
    decided.forEach(state::apply);
    events.addAll(decided);
    return decided;
  }

  private <R> R take(Decision<R> decision) {
    take(decision.events());
    return decision.reply();
  }

  StartReply start(long sequence, String definition, Facts facts) {
    return take(state.start(new Saga.Start(id(sequence), definition, facts, null), now));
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
    return take(state.answered(reply, now));
  }

  /** Lets all attempts of a step time out. */
  void silence(long sequence, String step) {
    RequestKey key = request(sequence, step).key();
    while (!attemptTimedOut(sequence, step)) {
      take(state.retry(key, now));
    }
  }

  /** Lets one attempt time out, and returns whether it was the last. */
  boolean attemptTimedOut(long sequence, String step) {
    StepProgress asked = saga(sequence).step(step);
    RequestKey key = asked.request().orElseThrow().key();
    return switch (state.attemptTimedOut(key, asked.attempts(), 0.5, now)) {
      case RetryDecision.RetryAfterDelay again -> false;
      case RetryDecision.Exhausted(var decided) -> {
        take(decided);
        yield true;
      }
      case RetryDecision.Obsolete passed -> true;
    };
  }

  void pass(Duration time) {
    now = now.plus(time);
  }

  List<Event> deadline(long sequence) {
    return take(state.deadline(id(sequence), now));
  }

  OperatorReply resume(long sequence) {
    return take(state.resume(new Saga.Resume(id(sequence), "ann", null), now));
  }

  OperatorReply abandon(long sequence) {
    return take(state.abandon(new Saga.Abandon(id(sequence), "ann", "by hand", null), now));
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
    var fresh = new SagaState(settings, known, CLIENT, Optional.empty());
    history.forEach(fresh::apply);
    return fresh;
  }

  private void goOn() {
    state.table().live().forEach(id -> take(state.recovered(id, now)));
  }
}
