package dev.troupe.transactions.saga;

import dev.troupe.core.calendar.Outlook;
import dev.troupe.core.calendar.SkippedTime;
import dev.troupe.transactions.passivation.ItemStore;
import dev.troupe.transactions.saga.SagaShard.Message;
import dev.troupe.transactions.saga.scheduling.SagaTimers;
import java.time.Duration;
import java.time.Instant;
import java.util.stream.Stream;

/** Tells a test that skips time what a shard is doing, and when its next saga is due. */
final class DueSagas {
  private final SkippedTime skipped;
  private final SagaTimers<Message> timers;
  private final ItemStore<SagaState> store;
  private final SagaEffects effects;

  private Duration skippedAtRestart = Duration.ZERO;
  private long messages;
  private boolean isPaused = true;

  DueSagas(
      SkippedTime skipped,
      SagaTimers<Message> timers,
      ItemStore<SagaState> store,
      SagaEffects effects) {
    this.skipped = skipped;
    this.timers = timers;
    this.store = store;
    this.effects = effects;
  }

  void sagasContinue() {
    isPaused = false;
  }

  void count(Message message) {
    messages += message instanceof ShardOutlook.Request ? 0 : 1;
  }

  /** Sets the timers to the calendar, if that has moved. The store's next maintenance does too. */
  void followCalendar() {
    if (!skippedAtRestart.equals(skipped.total())) {
      skippedAtRestart = skipped.total();
      timers.restart(DueSagas::isDueTime);
      store.clockJumped();
    }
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
