package dev.troupe.transactions.saga;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * A small flow for the exhaustive check, with what its user expects of it.
 *
 * @param effects the steps whose effects stand when it has completed
 * @param signals how many equal signals it is sent, each by a call of its own
 * @param signalDue the instant from which a signal must not count
 */
record CheckedFlow(
    SagaDefinition definition, List<String> effects, int signals, Optional<Instant> signalDue) {
  static final String SIGNAL = LocalStep.SIGNAL + "paid";

  /** The step that reads the signal. */
  static final String BOOK = "book";

  /** The instant that every computed time returns. */
  static final Instant DUE = ShardDriver.START.plus(Duration.ofDays(1));

  /**
   * Stands for the flow's functions: no condition holds, and there are two elements and two rounds.
   */
  static Optional<Facts> computed(String step) {
    return Optional.ofNullable(
        switch (step.substring(0, step.indexOf(':') + 1)) {
          case LocalStep.CONDITION -> LocalStep.SKIPPED;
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
