package dev.troupe.transactions.saga;

import java.util.Locale;
import java.util.Optional;
import org.apiguardian.api.API;

/** The words in which the page, the command and the test kit describe a saga. */
@API(status = API.Status.INTERNAL)
public final class SagaLabels {
  private SagaLabels() {}

  public static String state(Saga.StepStanding step) {
    return switch (step.status()) {
      case DOING -> step.participant().equals(LocalStep.WAITS) ? "waiting" : "doing";
      case DONE -> outcome(step.name(), step.results());
      default -> name(step.status());
    };
  }

  /** A condition that does not hold, and the step that it guards, are both stored as done. */
  static String outcome(String step, Facts results) {
    String skipped = step.startsWith(LocalStep.CONDITION) ? "not-met" : "skipped";
    return results.equals(LocalStep.SKIPPED) ? skipped : "done";
  }

  /** Returns a step's result as text, unless it has none. */
  public static Optional<String> result(Facts results) {
    if (results.equals(Rounds.result(true))) {
      return Optional.of("repeats");
    }
    return results.equals(Facts.NONE)
            || results.equals(Rounds.result(false))
            || results.equals(LocalStep.SKIPPED)
        ? Optional.empty()
        : results
            .find(LocalStep.JSON)
            .map(String::strip)
            .or(() -> Optional.of(results.entries().toString()));
  }

  public static String name(Enum<?> status) {
    return status.name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  /** The steps of a flow have internal participants, which mean nothing to an operator. */
  public static String participant(String name) {
    return LocalStep.isLocal(name) ? "" : name;
  }
}
