package dev.troupe.transactions.saga;

import dev.troupe.core.idempotent.RequestKey;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** The events and actions that one {@link Input} leads to. */
final class Output {
  private final SagaState state;
  private final Instant now;
  private final long sequenceBefore;
  private final List<Saga.Event> events = new ArrayList<>();
  private final List<Action> actions = new ArrayList<>();

  Output(SagaState state, Instant now) {
    this.state = state;
    this.now = now;
    this.sequenceBefore = state.table().sequence();
  }

  /** Returns the time of the input. */
  Instant now() {
    return now;
  }

  /** Adds events, and applies them at once, so that the next decision sees them. */
  void persist(List<? extends Saga.Event> decided) {
    var unused = new UnusedSignals(state);
    for (Saga.Event event : decided) {
      unused.reportLosses(event, now, this::add);
      add(event);
    }
  }

  private void add(Saga.Event event) {
    state.apply(event);
    events.add(event);
  }

  void perform(Action action) {
    actions.add(action);
  }

  <R> void answer(Consumer<R> caller, SagaState.Decision<R> decision) {
    persist(decision.events());
    perform(new Action.Reply<>(caller, decision.reply()));
  }

  /** Returns whether this input has created the request, so that nothing can have sent it yet. */
  boolean hasCreated(RequestKey request) {
    return request.sequence() > sequenceBefore;
  }

  List<Saga.Event> events() {
    return events;
  }

  List<Action> actions() {
    return actions;
  }
}
