package dev.troupe.transactions.saga;

import dev.troupe.core.idempotent.RequestKey;
import dev.troupe.text.Texts;
import dev.troupe.transactions.saga.Saga.Event;
import dev.troupe.transactions.saga.Saga.StepDone;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Turns each accepted signal that its saga will never use into a dead letter. Every event passes
 * here before it is applied, so no way of losing a value is overlooked.
 *
 * <p>A signal is used when its saga completes or its round ends, unless its wait was skipped. In a
 * saga that is compensated or abandoned, it must have been reversed. Whether a later step has
 * refunded it cannot be known, so only a denial, the value {@code false}, is excused.
 *
 * <p>The dead letter is a parked saga of its own, like that of a {@link LateSuccess}. It has an id
 * that belongs to the same shard, so one write stores it together with the loss.
 */
record UnusedSignals(SagaState state) {

  /** A late success can reopen a saga, which then ends a second time. */
  private static final String ENDED = "signals-reported";

  /** Followed by a wait: how many of its signals were reported while the saga went on. */
  private static final String REPORTED = "reported-";

  /** Followed by a wait: its value was reported, because it came too late for the last round. */
  private static final String TOO_LATE = "too-late-";

  private static final String COUNT = "count";

  /** The entry that stands for the signals of earlier rounds, with their number. */
  private static final String EARLIER = "earlier-rounds";

  /** Stores a dead letter for each value that the event is about to make useless. */
  void reportLosses(Event event, Instant now, Consumer<Event> store) {
    Progress saga = state.table().find(event.saga()).orElse(null);
    List<StepProgress> lost =
        saga == null
            ? List.of()
            : lostBy(event, saga).stream().filter(it -> !mayDrop(saga, it)).toList();
    lost.forEach(it -> deadLetter(saga, it, now).forEach(store));
    if (event instanceof StepDone done) {
      lost.forEach(it -> store.accept(memoOf(saga, waitOf(it.name()), done, now)));
    } else if (!lost.isEmpty()) {
      store.accept(Memos.put(saga, ENDED, Facts.of(COUNT, lost.size()), now));
    }
  }

  /** Keeps the end of the saga from reporting a signal again. */
  private static Event memoOf(Progress saga, String wait, StepDone cause, Instant now) {
    return Rounds.isEndedBy(cause)
        ? Memos.put(saga, TOO_LATE + wait, Facts.of(COUNT, 1), now)
        : Memos.put(saga, REPORTED + wait, Facts.of(COUNT, countReported(saga, wait) + 1), now);
  }

  private static long countReported(Progress saga, String wait) {
    Facts memo = Memos.get(saga, REPORTED + wait);
    return memo.has(COUNT) ? memo.number(COUNT) : 0;
  }

  private boolean mayDrop(Progress saga, StepProgress value) {
    return state.definition(saga).filter(it -> it.mayDropSignal(waitOf(value.name()))).isPresent();
  }

  private List<StepProgress> lostBy(Event event, Progress saga) {
    if (event instanceof Saga.SagaEnded end && Memos.get(saga, ENDED).equals(Facts.NONE)) {
      return Stream.concat(
              values(saga).filter(it -> !isUsed(saga, it, end.outcome())), earlierRounds(saga))
          .toList();
    } else if (event instanceof Saga.SagaAbandoned && Memos.get(saga, ENDED).equals(Facts.NONE)) {
      return values(saga).filter(it -> !isUsed(saga, it, SagaStatus.ABANDONED)).toList();
    }
    return event instanceof StepDone done && !saga.turned() ? lostByResult(done, saga) : List.of();
  }

  private static List<StepProgress> lostByResult(StepDone done, Progress saga) {
    if (Rounds.isEndedBy(done)) {
      return Rounds.isRepeatedBy(done)
          ? List.of()
          : values(saga).filter(Rounds::isKeptSignal).toList();
    } else if (!isSlot(done.step()) || done.results().has(LocalStep.JSON)) {
      return List.of();
    }
    // A value that moves between a wait and its next round is first copied, and then cleared.
    var copies = values(saga).filter(it -> waitOf(it.name()).equals(waitOf(done.step()))).toList();
    return copies.size() == 1 && copies.getFirst().name().equals(done.step()) ? copies : List.of();
  }

  private static Stream<StepProgress> values(Progress saga) {
    return saga.steps().stream()
        .filter(it -> isSlot(it.name()) && it.status() == StepStatus.DONE && !it.isLate())
        .filter(it -> it.results().has(LocalStep.JSON));
  }

  private static boolean isSlot(String step) {
    return step.startsWith(LocalStep.SIGNAL) || step.startsWith(Rounds.NEXT + LocalStep.SIGNAL);
  }

  private static String waitOf(String slot) {
    return slot.substring(slot.indexOf(LocalStep.SIGNAL));
  }

  private static boolean isUsed(Progress saga, StepProgress value, SagaStatus outcome) {
    if (Rounds.isKeptSignal(value) || Rounds.wasSkipped(saga, value.name())) {
      return false;
    }
    return outcome == SagaStatus.COMPLETED
        || Memos.get(saga, TOO_LATE + value.name()).has(COUNT)
        || Signals.jsonOf(value.results()).equals(Optional.of("false"));
  }

  /** A reversal reaches only the last round. Of the earlier signals, only their number is known. */
  private Stream<StepProgress> earlierRounds(Progress saga) {
    Optional<Plan> plan = state.definition(saga).filter(it -> saga.turned());
    return plan.stream()
        .flatMap(it -> it.steps().stream())
        .filter(it -> it.startsWith(LocalStep.SIGNAL))
        .flatMap(
            wait -> {
              long count = Rounds.countEarlierSignals(saga, wait) - countReported(saga, wait);
              var value = StepProgress.done(wait, Facts.of(EARLIER, count), saga.since());
              return count > 0 ? Stream.of(value) : Stream.empty();
            });
  }

  /**
   * Returns the events that park a saga with nothing but this value. It runs nothing if resumed.
   */
  private List<Event> deadLetter(Progress saga, StepProgress value, Instant now) {
    RequestKey id = freeId(saga.id(), now);
    String wait = waitOf(value.name());
    var steps = new ArrayList<>(state.declaredSteps(saga).orElse(List.of()));
    if (!steps.contains(wait)) {
      steps.add(wait);
    }
    return List.of(
        new Saga.SagaStarted(
            id,
            saga.definition(),
            saga.version(),
            saga.facts(),
            List.copyOf(steps),
            Optional.empty(),
            now),
        new Saga.SagaTurned(id, "unused", now),
        new Saga.StepUnknown(id, wait, StepProgress.SAGA_IS_GONE, false, now),
        new StepDone(id, wait, value.results(), value.since()),
        new Saga.SagaParked(id, reason(wait, value.results()), now));
  }

  static String reason(String wait, Facts value) {
    if (value.has(EARLIER)) {
      return Saga.cut(
          "its saga is compensated, but the %s of at least %d earlier rounds was not reversed. Look those up, handle them by hand, and then abandon this entry"
              .formatted(LocalStep.label(wait), value.number(EARLIER)));
    }
    return Saga.cut(
        "the %s was accepted, but its saga may not have used it. Unless a step has booked or refunded it, handle it by hand. Then abandon this entry. Its value: %s"
            .formatted(LocalStep.label(wait), SagaLabels.result(value).orElse("")));
  }

  private RequestKey freeId(RequestKey saga, Instant now) {
    for (long number = now.toEpochMilli(); ; number++) {
      String suffix = "/signal-" + number;
      var id =
          RequestKey.of(Texts.cut(saga.client(), Saga.LONGEST_CLIENT - suffix.length()) + suffix);
      if (state.environment().shareShard(saga, id)
          && state.table().get(id) instanceof Saga.NoSuchSaga) {
        return id;
      }
    }
  }
}
