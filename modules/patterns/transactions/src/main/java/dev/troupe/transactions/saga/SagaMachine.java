package dev.troupe.transactions.saga;

import dev.troupe.core.idempotent.RequestKey;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.DoubleSupplier;
import java.util.stream.Stream;

/**
 * The sagas of one shard as a plain state machine: an {@link Input} goes in, and events and {@link
 * Action}s come out. It has no actor, clock or thread. Its shard persists the events, and then
 * performs the actions.
 *
 * <p>The {@link Planner} decides which step or compensation is next, and {@link Attempts} decides
 * when its request is sent.
 */
final class SagaMachine {
  private enum Mode {
    PAUSED,
    OPEN,
    DRAINING
  }

  private final SagaState state;
  private final Timers timers;
  private final Recovery recovery;
  private final AttemptRows rows;
  private final Attempts attempts;
  private final HeldSignals signals;
  private Mode mode = Mode.PAUSED;

  /**
   * Creates a machine that sends nothing before {@link Input.Open}.
   *
   * @param state a recovered state, to which the machine applies its own events
   * @param jitter random numbers in [0, 1)
   */
  SagaMachine(SagaState state, Timers timers, Recovery recovery, DoubleSupplier jitter) {
    this.state = state;
    this.timers = timers;
    this.recovery = recovery;
    this.rows = new AttemptRows(timers);
    this.attempts = new Attempts(state, rows, jitter);
    this.signals = new HeldSignals(state);
  }

  Output handle(Input input, Instant now) {
    var out = new Output(state, now);
    switch (input) {
      case Input.Start it ->
          answer(it.command().id(), it.caller(), state.start(it.command(), it.choice(), now), out);
      case Input.Resume it ->
          answer(it.command().id(), it.caller(), interventions(now).resume(it.command()), out);
      case Input.Abandon it ->
          answer(it.command().id(), it.caller(), interventions(now).abandon(it.command()), out);
      case Input.Intervene it -> intervene(it.command(), it.caller(), out);
      case Input.Outcome it -> collect(it, out);
      case Input.Elapsed it -> elapsed(it.timer(), out);
      case Input.Open it -> open(out);
      case Input.Recover it -> recover(it.saga(), out);
      case Input.Drain it -> drain(out);
      case Input.ClockJumped it -> timers.followClock(it.correction(), out);
      case Input.Activated it ->
          state
              .table()
              .find(it.saga())
              .filter(Progress::isWaiting)
              .ifPresent(saga -> continueWaiting(saga, out));
      case Input.Passivated it -> release(it.saga(), out);
    }
    recovery.next().forEach(it -> out.perform(new Action.Enqueue(new Input.Recover(it))));
    if (mode == Mode.DRAINING && rows.all().noneMatch(Attempt::isOpen)) {
      out.perform(new Action.Drained());
    }
    return out;
  }

  /** Draws the consequences of a change to a saga, until they lead to no further event. */
  private void follow(RequestKey saga, Output out) {
    int events;
    do {
      events = out.events().size();
      signals.retry(saga, out);
      attempts.follow(saga, mode == Mode.OPEN, out);
    } while (events < out.events().size());
    state
        .table()
        .find(saga)
        .ifPresent(
            it -> {
              watchDeadline(it, out);
              reportIfStranded(it, out);
            });
  }

  private <R> void answer(
      RequestKey saga, Consumer<R> caller, SagaState.Decision<R> decision, Output out) {
    out.answer(caller, decision);
    if (!decision.events().isEmpty()) {
      follow(saga, out);
    }
  }

  private void intervene(Intervention command, Consumer<Intervention.Reply> caller, Output out) {
    if (command instanceof Intervention.Signal it) {
      signals.receive(it, caller, out);
      follow(it.id(), out);
    } else {
      answer(command.id(), caller, interventions(out.now()).decide(command), out);
    }
  }

  /**
   * A success that is no longer awaited is not confirmed, so it returns as a {@link LateSuccess}.
   */
  private void collect(Input.Outcome input, Output out) {
    Optional<PendingRequest> pending = state.table().asked(input.request());
    pending.ifPresent(
        it -> {
          attempts.handle(it, input.outcome(), out);
          afterAttempt(it.id(), out);
        });
    if (input.outcome().isSuccess() ? pending.isPresent() : input.outcome().settlesRequest()) {
      out.perform(new Action.Reply<>(input.confirm(), input.request()));
    }
  }

  private void elapsed(Timer timer, Output out) {
    if (!timers.take(timer, out)) {
      return;
    }
    RequestKey subject = timer.subject();
    switch (timer.kind()) {
      case REPLY, RESEND, BACKOFF, WAIT ->
          state
              .table()
              .asked(subject)
              .ifPresent(
                  it -> {
                    attempts.elapsed(it, out);
                    afterAttempt(it.id(), out);
                  });
      case DEADLINE -> {
        out.persist(state.deadline(subject, out.now()));
        afterAttempt(subject, out);
      }
      case PERMIT -> recovery.release(subject);
    }
  }

  private void afterAttempt(RequestKey saga, Output out) {
    follow(saga, out);
    recovery.release(saga);
    timers.cancel(Timer.Kind.PERMIT, saga, out);
  }

  private void watchDeadline(Progress saga, Output out) {
    if (saga.status().ended() || saga.pastDeadline()) {
      timers.cancel(Timer.Kind.DEADLINE, saga.id(), out);
    } else if (mode != Mode.PAUSED && !timers.isRunning(Timer.Kind.DEADLINE, saga.id())) {
      saga.untilDeadline(out.now())
          .ifPresent(left -> timers.start(Timer.Kind.DEADLINE, saga.id(), left, out));
    }
  }

  private void reportIfStranded(Progress saga, Output out) {
    if (state.awaitsDefinition(saga) && state.table().setbacks().of(saga.id()).isEmpty()) {
      var setback = Setback.noDefinition(saga.version());
      state.table().setbacks().add(saga, setback);
      out.perform(new Action.Log(saga, setback));
    }
  }

  /**
   * Only sagas that send messages need a permit to continue. Waits must start before they can be
   * passivated, and calls have their own limits. A deadline that has passed waits for the permit,
   * or a long outage would end in a burst of compensations.
   */
  private void open(Output out) {
    if (mode != Mode.PAUSED) {
      return;
    }
    mode = Mode.OPEN;
    for (RequestKey id : state.table().live()) {
      Progress saga = state.table().find(id).orElseThrow();
      if (saga.untilDeadline(out.now()).filter(Duration::isPositive).isPresent()) {
        watchDeadline(saga, out);
      }
      if (saga.isWaiting()
          || saga.inFlight().stream().anyMatch(it -> state.isCall(it.request().orElseThrow()))) {
        out.perform(new Action.Enqueue(new Input.Recover(id)));
      } else {
        recovery.enqueue(List.of(id));
      }
    }
  }

  private void recover(RequestKey saga, Output out) {
    out.persist(state.recovered(saga, out.now()));
    follow(saga, out);
    if (rows.of(saga).stream().anyMatch(it -> it.phase() == Attempt.Phase.SENT)) {
      timers.start(Timer.Kind.PERMIT, saga, recovery.timeout(), out);
    } else {
      recovery.release(saga);
    }
  }

  /** Leaves only the open calls, which the shard's successor adopts. */
  private void drain(Output out) {
    mode = Mode.DRAINING;
    attempts.drain(out);
  }

  private void continueWaiting(Progress saga, Output out) {
    attempts.follow(saga.id(), mode == Mode.OPEN, out);
    watchDeadline(saga, out);
    reportIfStranded(saga, out);
  }

  private void release(RequestKey saga, Output out) {
    rows.of(saga).forEach(it -> rows.remove(saga, it.request(), out));
    signals.drop(saga);
    timers.cancel(Timer.Kind.DEADLINE, saga, out);
  }

  // Queries

  Interventions interventions(Instant now) {
    return new Interventions(state, rows, now);
  }

  boolean owns(SagaState other) {
    return state == other;
  }

  boolean isPaused() {
    return mode == Mode.PAUSED;
  }

  Stream<Attempt> attempts() {
    return rows.all();
  }

  Optional<Instant> nextDueTime() {
    return timers.nextDueTime();
  }
}
