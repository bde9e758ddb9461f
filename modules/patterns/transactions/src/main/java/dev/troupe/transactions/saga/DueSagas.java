package dev.troupe.transactions.saga;

import dev.troupe.core.calendar.Outlook;
import dev.troupe.transactions.passivation.ItemStore;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.stream.Stream;

/** Tells a test that skips time what a shard is doing, and when its next saga is due. */
final class DueSagas {

  private final ItemStore<SagaState> store;

  private long events;

  DueSagas(ItemStore<SagaState> store) {

    this.store = store;
  }

  /** Only events are progress. Periodic messages also arrive while a step is blocked. */
  void count(Output output) {
    events += output.events().size();
  }

  Outlook outlook(SagaState state, SagaMachine machine, Instant now) {
    if (machine.isPaused()) {
      return Outlook.busyWith("the end of the node's pause");
    }
    Outlook due =
        Stream.concat(machine.nextDueTime().stream(), store.nextDue(state, now).stream())
            .map(it -> Outlook.due("the sagas that are due", Duration.between(now, it)))
            .reduce(Outlook.IDLE, Outlook::plus);
    return openStep(state, machine).map(Outlook::busyWith).orElse(due).plusProgress(events);
  }

  /** Describes a step that will end, or be sent again, without any time being skipped. */
  private static Optional<String> openStep(SagaState state, SagaMachine machine) {
    return machine
        .attempts()
        .flatMap(
            row ->
                state
                    .table()
                    .asked(row.request())
                    .filter(
                        it ->
                            row.isOpen()
                                || (row.phase() == Attempt.Phase.AWAITING_RESEND
                                    && mayBeAnswered(state, it)))
                    .stream())
        .filter(
            it ->
                !(state.environment() instanceof HostedEnvironment node
                    && node.lacksReceiver(it.request())))
        .findFirst()
        .map(it -> "the step '%s' of the saga %s".formatted(it.name(), it.id().client()));
  }

  /** A participant that has refused to read a request would do so again. */
  private static boolean mayBeAnswered(SagaState state, PendingRequest asked) {
    return state
        .table()
        .setbacks()
        .of(asked.id())
        .filter(
            it ->
                it.kind() == Setback.Kind.DRAINING
                    || it.equals(HostedEnvironment.absent(asked.request())))
        .isPresent();
  }
}
