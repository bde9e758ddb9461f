package dev.troupe.transactions.saga;

import dev.troupe.core.calendar.Outlook;
import dev.troupe.transactions.passivation.ItemStore;
import dev.troupe.transactions.saga.SagaShard.Message;
import dev.troupe.transactions.saga.scheduling.SagaTimers;
import java.time.Duration;
import java.time.Instant;
import java.util.stream.Stream;

/** Tells a test that skips time what a shard is doing, and when its next saga is due. */
final class DueSagas {
  private final SagaTimers<Message> timers;
  private final ItemStore<SagaState> store;
  private final SagaEffects effects;

  private long messages;
  private boolean isPaused = true;

  DueSagas(SagaTimers<Message> timers, ItemStore<SagaState> store, SagaEffects effects) {
    this.timers = timers;
    this.store = store;
    this.effects = effects;
  }

  void sagasContinue() {
    isPaused = false;
  }

  void count(Message message) {
    messages += message instanceof ShardReports.Request ? 0 : 1;
  }

  /** Sets the timers to a clock that has jumped. One that was set back prolongs only the waits. */
  void followCalendar(SagaState state, Duration correction) {
    if (correction.isNegative()) {
      timers.shift(it -> !isWait(state, it), correction);
    }
    timers.restart(DueSagas::isDueTime);
  }

  private static boolean isWait(SagaState state, Message timer) {
    return timer instanceof SagaShard.RetryDue(var key)
        && state.table().asked(key).flatMap(it -> it.request().waitsUntil()).isPresent();
  }

  Outlook outlook(SagaState state, Instant now) {
    if (isPaused) {
      return Outlook.busyWith("the end of the node's pause");
    }
    Outlook due =
        Stream.concat(
                timers.first(DueSagas::isDueTime).stream(), store.nextDue(state, now).stream())
            .map(it -> Outlook.due("the sagas that are due", Duration.between(now, it)))
            .reduce(Outlook.IDLE, Outlook::plus);
    return effects.openStep(state).map(Outlook::busyWith).orElse(due).plusProgress(messages);
  }

  /** Sleeps, waits, backoffs and deadlines are due times. The other timers are timeouts. */
  private static boolean isDueTime(Message timer) {
    return timer instanceof SagaShard.RetryDue || timer instanceof SagaShard.DeadlineDue;
  }
}
