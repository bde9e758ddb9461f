package dev.troupe.transactions.saga;

import dev.troupe.transactions.saga.Saga.StepDone;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apiguardian.api.API;

/**
 * Repetition. A last step decides whether there is another round, and its result replaces the steps
 * of this round with those of the next. So a saga has the same size in every round.
 *
 * <p>Three things outlast a round, as results after the last step: the latest result of each step;
 * a signal that arrives after its wait has timed out; and the fingerprints of the latest signals,
 * by which a retry is recognized.
 */
@API(status = API.Status.INTERNAL)
public final class Rounds {
  private static final String ENTRY = "troupe:repeats";
  private static final String FINGERPRINTS = "fingerprints";
  private static final int MAX_FINGERPRINTS = 100;
  static final String NEXT = "next:";
  static final String PREVIOUS = "previous:";

  private static final String KEPT_RESULT = PREVIOUS + LocalStep.SIGNAL + "#";

  private Rounds() {}

  /** Returns the result of the step that ends a round. */
  public static Facts result(boolean repeats) {
    return Facts.of(ENTRY, Boolean.toString(repeats));
  }

  static boolean isEndedBy(StepDone event) {
    return event.step().startsWith(LocalStep.REPEAT) && event.results().has(ENTRY);
  }

  /** Returns whether another round follows the one that this event ends. */
  static boolean isRepeatedBy(StepDone end) {
    return end.results().equals(result(true));
  }

  static boolean keepsSignal(StepDone event) {
    return event.step().startsWith(NEXT + LocalStep.SIGNAL) || listsFingerprints(event);
  }

  /** Returns whether the event serves only to recognize retries, or is one of the {@link Memos}. */
  public static boolean listsFingerprints(Saga.Event event) {
    return event instanceof StepDone it && it.step().startsWith(PREVIOUS + LocalStep.SIGNAL);
  }

  /** Returns whether this has outlasted its round, and is no step of the definition. */
  static boolean isKeptSignal(StepProgress step) {
    return step.status() == StepStatus.DONE
        && step.request().isEmpty()
        && (step.name().startsWith(NEXT + LocalStep.SIGNAL)
            || step.name().startsWith(PREVIOUS + LocalStep.SIGNAL));
  }

  /** Returns whether a repeated wait has recently accepted a value with this fingerprint. */
  static boolean hasReceived(Progress saga, String wait, long fingerprint) {
    return fingerprints(saga, wait).anyMatch(Long.toHexString(fingerprint)::equals);
  }

  /** Returns the event that records the fingerprint of a value, if the wait is repeated. */
  static Optional<StepDone> received(Progress saga, String wait, long fingerprint, Instant now) {
    if (!mayWaitAgain(saga, wait)) {
      return Optional.empty();
    }
    String latest =
        Stream.concat(Stream.of(Long.toHexString(fingerprint)), fingerprints(saga, wait))
            .limit(MAX_FINGERPRINTS)
            .collect(Collectors.joining(" "));
    return Optional.of(
        new StepDone(saga.id(), PREVIOUS + wait, Facts.of(FINGERPRINTS, latest), now));
  }

  /** Counts the accepted signals that the saga no longer has, as far as it remembers them. */
  static long countEarlierSignals(Progress saga, String wait) {
    long current =
        Stream.of(wait, NEXT + wait)
            .flatMap(it -> saga.findStep(it).stream())
            .filter(it -> it.results().has(LocalStep.JSON))
            .count();
    return fingerprints(saga, wait).count() - current;
  }

  private static Stream<String> fingerprints(Progress saga, String wait) {
    return saga.findStep(PREVIOUS + wait).stream()
        .flatMap(it -> Stream.of(it.results().text(FINGERPRINTS).split(" ", -1)));
  }

  /** Returns whether the wait belongs to a round after which there may be another. */
  static boolean mayWaitAgain(Progress saga, String wait) {
    return endOfRound(saga.stepNames(), wait)
        .filter(it -> saga.step(it).status() != StepStatus.DONE)
        .isPresent();
  }

  /** Returns whether the condition of a wait has not held, in the current round. */
  static boolean wasSkipped(Progress saga, String wait) {
    return StepNames.find(LocalStep.CONDITION + wait, saga.stepNames())
        .filter(it -> saga.step(it).results().equals(LocalStep.SKIPPED))
        .isPresent();
  }

  /** Returns the steps of the round that this event ends. */
  static List<StepProgress> stepsOf(Progress saga, StepDone end) {
    List<String> names = saga.stepNames();
    return saga.steps().subList(names.indexOf(firstOfRound(end.step())), names.indexOf(end.step()));
  }

  /**
   * Returns the events that must precede the end of a round. They clear the values that it must not
   * pass on: those of a skipped wait, and after the last round one that a later step or a reversal
   * must not get, because it is a dead letter.
   */
  static List<Saga.Event> discardsBefore(Progress saga, StepDone end, Predicate<String> isStrict) {
    var events = new ArrayList<Saga.Event>();
    for (StepProgress step : stepsOf(saga, end)) {
      String wait = step.name();
      if (!wait.startsWith(LocalStep.SIGNAL)) {
        continue;
      }
      boolean isSkipped = wasSkipped(saga, wait);
      if (isSkipped && step.results().has(LocalStep.JSON)) {
        events.add(new StepDone(saga.id(), wait, LocalStep.SKIPPED, end.at()));
      }
      if (keptValue(saga, wait).isPresent()
          && (isSkipped || (!isRepeatedBy(end) && isStrict.test(wait)))) {
        events.add(keep(saga, wait, Facts.NONE, end.at()));
      }
    }
    return events;
  }

  /** Returns whether a step is among the repeated ones of a saga that has these steps. */
  public static boolean isRepeated(List<String> steps, String step) {
    return endOfRound(steps, step).isPresent();
  }

  private static Optional<String> endOfRound(List<String> steps, String step) {
    int at = steps.indexOf(step);
    return steps.stream()
        .skip(at + 1L)
        .filter(
            it ->
                it.startsWith(LocalStep.REPEAT)
                    && steps.subList(0, at + 1).contains(firstOfRound(it)))
        .findFirst();
  }

  /**
   * Returns the event that keeps a signal for the next round. Its wait must have no value, so that
   * it can be delivered even if there is no next round.
   */
  static StepDone keep(Progress saga, String wait, Facts value, Instant arrival) {
    return new StepDone(saga.id(), NEXT + wait, value, arrival);
  }

  static Optional<Facts> keptValue(Progress saga, String wait) {
    return saga.findStep(NEXT + wait)
        .map(StepProgress::results)
        .filter(it -> it.has(LocalStep.JSON));
  }

  /**
   * Version 0.5 also kept a signal for a wait that had parked its saga. These events deliver it.
   */
  static List<StepDone> deliverKeptValue(Progress saga, String wait, Instant now) {
    return keptValue(saga, wait)
        .map(
            it ->
                List.of(new StepDone(saga.id(), wait, it, now), keep(saga, wait, Facts.NONE, now)))
        .orElse(List.of());
  }

  /**
   * Returns the name under which a step's result outlasts its round. Version 0.5 tolerates this
   * prefix.
   */
  public static String keptResult(String declared, long round) {
    return KEPT_RESULT + round + ":" + declared;
  }

  /** Returns the result that a step has kept from the previous round. */
  static Optional<Facts> previousResult(Progress saga, String declared) {
    return saga.steps().stream()
        .filter(it -> it.name().startsWith(KEPT_RESULT) && it.name().endsWith(":" + declared))
        .map(StepProgress::results)
        .findAny();
  }

  /** Returns whether the step has succeeded, and was dropped with its round. */
  static boolean hasPassed(Progress saga, String step) {
    List<String> names = saga.stepNames();
    return !names.contains(step)
        && names.stream()
            .anyMatch(
                it ->
                    it.startsWith(LocalStep.REPEAT) && StepNames.round(it) > StepNames.round(step));
  }

  /** The step that ends a round is named after the first. */
  static String firstOfRound(String last) {
    String declared = StepNames.declared(last).substring(LocalStep.REPEAT.length());
    return StepNames.inRound(declared, StepNames.round(last));
  }

  static List<StepProgress> withKeptSignal(List<StepProgress> steps, StepDone event) {
    var all = new ArrayList<>(steps);
    all.add(StepProgress.done(event.step(), event.results(), event.at()));
    return List.copyOf(all);
  }

  static List<StepProgress> afterRound(List<StepProgress> steps, StepDone end) {
    var names = steps.stream().map(StepProgress::name).toList();
    int from = names.indexOf(firstOfRound(end.step()));
    int to = names.indexOf(end.step()) + 1;
    boolean repeats = isRepeatedBy(end);
    var all = new ArrayList<>(steps.subList(0, from));
    var rest = new ArrayList<>(steps.subList(to, steps.size()));
    rest.removeIf(it -> it.name().startsWith(KEPT_RESULT));
    long round = StepNames.round(end.step());
    for (StepProgress step : steps.subList(from, to)) {
      boolean hasValue = step.results().has(LocalStep.JSON);
      boolean isUnseen =
          hasValue && step.name().startsWith(LocalStep.SIGNAL) && wasSkipped(step, steps, round);
      if (repeats && !isUnseen && StepNames.element(step.name()).isEmpty()) {
        resultToKeep(step, steps, round)
            .ifPresent(
                it ->
                    rest.add(
                        StepProgress.done(
                            keptResult(StepNames.declared(step.name()), round), it, end.at())));
      }
      if (step.name().startsWith(LocalStep.SIGNAL)) {

        // Up to 0.6.0, the value of a skipped wait stayed. Its events must be replayed like that.
        boolean keepsValue = isUnseen || (hasValue && !repeats);
        all.add(keepsValue ? step : waitAfterRound(step, repeats, rest, end.at()));
      } else if (!repeats) {
        all.add(step);
      } else if (StepNames.element(step.name()).isEmpty()
          && !names.contains(LocalStep.EACH + step.name())) {
        all.addAll(inNextRound(step.name(), end.at()));
      }
    }
    all.addAll(rest);
    return List.copyOf(all);
  }

  /** A skipped step passes on its earlier result, so that a quiet round resets no cursor or sum. */
  private static Optional<Facts> resultToKeep(
      StepProgress step, List<StepProgress> steps, long round) {
    if (!step.results().equals(LocalStep.SKIPPED) || step.name().startsWith(LocalStep.SIGNAL)) {
      return Optional.of(step.results()).filter(it -> it.has(LocalStep.JSON));
    }
    String earlier = keptResult(StepNames.declared(step.name()), round - 1);
    return steps.stream()
        .filter(it -> it.name().equals(earlier))
        .map(StepProgress::results)
        .findAny();
  }

  private static boolean wasSkipped(StepProgress wait, List<StepProgress> steps, long round) {
    String condition = StepNames.inRound(LocalStep.CONDITION + wait.name(), round);
    return steps.stream()
        .anyMatch(it -> it.name().equals(condition) && it.results().equals(LocalStep.SKIPPED));
  }

  /** The step for the elements of a list returns with the one that lists them. */
  private static List<StepProgress> inNextRound(String step, Instant at) {
    String name = StepNames.inRound(StepNames.declared(step), StepNames.round(step) + 1);
    return name.startsWith(LocalStep.EACH)
        ? List.of(
            StepProgress.pending(name, at),
            StepProgress.pending(name.substring(LocalStep.EACH.length()), at))
        : List.of(StepProgress.pending(name, at));
  }

  /** After the last round, a wait that has timed out still gets the value that was kept for it. */
  private static StepProgress waitAfterRound(
      StepProgress wait, boolean repeats, List<StepProgress> rest, Instant at) {
    String name = wait.name();
    Optional<StepProgress> next =
        rest.stream().filter(it -> it.name().equals(NEXT + name)).findAny();
    next.ifPresent(rest::remove);
    return next.filter(it -> it.results().has(LocalStep.JSON))
        .map(it -> StepProgress.done(name, it.results(), it.since()))
        .orElse(repeats ? StepProgress.pending(name, at) : wait);
  }
}
