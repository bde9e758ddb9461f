package dev.troupe.transactions.saga;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Parks a loop that waits until the same past instant in every round, and so repeats its steps as
 * fast as it can. A loop that catches up has another instant in each round. One that only sleeps,
 * and whose results change, is taken for one that works through pages.
 */
final class IdleRounds {
  private static final int LIMIT = 5;
  private static final String MEMO = "idle-rounds";

  private IdleRounds() {}

  /** Returns the events that follow the end of a round, given the saga before that end. */
  static List<Saga.Event> after(Progress saga, Saga.StepDone end, Instant now) {
    List<StepProgress> round = Rounds.stepsOf(saga, end);
    var instants = new ArrayList<Instant>();
    for (int i = 0; i < round.size(); i++) {
      StepProgress step = round.get(i);
      Optional<Instant> until = step.request().flatMap(Request::waitsUntil);
      Optional<Instant> past =
          i > 0 && round.get(i - 1).name().startsWith(LocalStep.TIME)
              ? LocalStep.Wait.instantIn(round.get(i - 1).results())
                  .filter(it -> until.filter(it::isBefore).isPresent())
              : Optional.empty();
      if (hasSignal(step) || (until.isPresent() && past.isEmpty())) {
        return List.of();
      }
      past.ifPresent(instants::add);
    }
    return instants.isEmpty() || !Rounds.isRepeatedBy(end)
        ? List.of()
        : counted(saga, StepNames.round(end.step()), instants, resultsOf(round), now);
  }

  private static boolean hasSignal(StepProgress step) {
    return step.name().startsWith(LocalStep.SIGNAL) && step.results().has(LocalStep.JSON);
  }

  private static int resultsOf(List<StepProgress> round) {
    return round.stream().anyMatch(it -> it.name().startsWith(LocalStep.SIGNAL))
        ? 0
        : round.stream().map(it -> it.results().entries()).toList().hashCode();
  }

  private static List<Saga.Event> counted(
      Progress saga, long round, List<Instant> instants, int results, Instant now) {
    String state = instants + " " + results;
    Facts before = Memos.get(saga, MEMO);
    boolean isSame =
        before.find("state").filter(state::equals).isPresent()
            && before.number("round") == round - 1;
    long count = isSame ? before.number("count") + 1 : 1;
    var after = Facts.of("state", state).with("round", round).with("count", count % LIMIT);
    Saga.Event memo = Memos.put(saga, MEMO, after, now);
    String reason =
        "%d rounds in a row have not waited, because each computed the instant %s, which has passed. Compute a later one in each round, and resume"
            .formatted(LIMIT, instants.getLast());
    return count < LIMIT || !saga.isActive()
        ? List.of(memo)
        : List.of(memo, new Saga.SagaParked(saga.id(), reason, now));
  }
}
