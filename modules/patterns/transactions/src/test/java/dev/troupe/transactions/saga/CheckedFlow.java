package dev.troupe.transactions.saga;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A small flow for the exhaustive check, with what its user expects of it.
 *
 * @param effects the steps whose effects stand when it has completed
 * @param signals how many equal signals it is sent, each by a call of its own
 * @param signalDue the instant from which a signal must not count
 * @param hasDefaultAttempts whether its two attempts stand for the default, and not for a limit
 *     that its user has chosen
 */
record CheckedFlow(
    SagaDefinition definition,
    List<String> effects,
    int signals,
    Optional<Instant> signalDue,
    boolean hasDefaultAttempts) {
  static final String SIGNAL = LocalStep.SIGNAL + "paid";

  /** The step that reads the signal. */
  static final String BOOK = "book";

  /** The instant that every computed time returns. */
  static final Instant DUE = ShardDriver.START.plus(Duration.ofDays(1));

  CheckedFlow withDefaultAttempts() {
    return new CheckedFlow(definition, effects, signals, signalDue, true);
  }

  private Stream<Step> steps() {
    return definition.stages().stream().flatMap(it -> it.steps().stream());
  }

  boolean isReversed(String step) {
    return steps().anyMatch(it -> it.name().equals(StepNames.declared(step)) && it.hasReversal());
  }

  boolean requiresSignal() {
    return steps()
        .anyMatch(it -> it.action().request() instanceof LocalStep.Wait wait && wait.isRequired());
  }

  /** Returns whether its user wants the saga compensated when this step has no attempt left. */
  boolean givesUpAfterItsAttempts(StepCalls.Invocation call) {
    return !hasDefaultAttempts && !call.isCompensation() && !call.step().hasReversal();
  }

  int attemptsOf(StepCalls.Invocation call) {
    return call.action().policy().maxAttempts();
  }

  /** Returns whether the wait of the saga's current round is skipped, or is going to be. */
  static boolean isWaitSkipped(Progress saga) {
    return saga.findStep(LocalStep.CONDITION + SIGNAL).isPresent();
  }

  /**
   * Stands for the flow's functions: a condition holds only in a second round, and there are two
   * elements and two rounds.
   */
  static Optional<Facts> computed(String step) {
    return Optional.ofNullable(
        switch (step.substring(0, step.indexOf(':') + 1)) {
          case LocalStep.CONDITION -> StepNames.round(step) == 2 ? Facts.NONE : LocalStep.SKIPPED;
          case LocalStep.TIME -> LocalStep.Wait.until(DUE);
          case LocalStep.EACH -> Elements.result(List.of("1", "2"));
          case LocalStep.REPEAT -> Rounds.result(StepNames.round(step) < 2);
          default -> null;
        });
  }

  @Override
  public String toString() {
    return definition.name();
  }
}
