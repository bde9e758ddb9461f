package dev.troupe.transactions.saga;

import dev.troupe.core.extension.Callbacks;
import java.util.List;
import java.util.Optional;
import org.apiguardian.api.API;

/**
 * Decides whether a saga may store a value. Each problem names the size, the limit and the remedy.
 *
 * @param allowsLarge false while a node of version 0.5 may have to read the saga
 */
@API(status = API.Status.INTERNAL)
public record SagaSize(boolean allowsLarge) {
  /** The limit for a whole saga, with which its values fit into one remote message. */
  public static final int MAX_BYTES = 3 * Facts.MOST_BYTES;

  /** The limits of version 0.5. A value with more bytes is called large. */
  private static final int SMALL_BYTES = 4096;

  private static final int SMALL_ELEMENTS = 200;

  /** A value up to this size does not count, so that a full saga can still store an id. */
  private static final int FREE_BYTES = 256;

  /** Returns the outcome, or an unstorable one if the saga may not store its result. */
  CallOutcome checked(Progress saga, String step, CallOutcome outcome) {
    return problemOf(saga, step, outcome.result())
        .map(it -> CallOutcome.unstorable(step, it))
        .orElse(outcome);
  }

  /** Returns why the saga may not store this value as the result of the step. */
  Optional<String> problemOf(Progress saga, String step, Facts value) {
    return problemOfTotal(saga, step, value).or(() -> problemOfLevel(saga, value));
  }

  /** Checks only the feature level. A saga with a large value shows that it was reached. */
  Optional<String> problemOfLevel(Progress saga, Facts value) {
    if (allowsLarge) {
      return Optional.empty();
    }
    return problemOfLevel(value)
        .or(() -> Elements.in(value).flatMap(it -> problemOfCount(saga, it)))
        .filter(any -> !hasUsedLevel5(saga));
  }

  /** Checks only the feature level, for a value that no saga has yet. */
  public Optional<String> problemOfLevel(Facts value) {
    return allowsLarge || !isLarge(value)
        ? Optional.empty()
        : needsLevel(value.bytes() + " bytes", SMALL_BYTES);
  }

  private static Optional<String> problemOfCount(Progress saga, List<String> added) {
    int count = Elements.count(saga) + added.size();
    return count <= SMALL_ELEMENTS
        ? Optional.empty()
        : needsLevel(count + " elements", SMALL_ELEMENTS);
  }

  private static Optional<String> needsLevel(String size, int limit) {
    return Optional.of(
        "it has %s, and more than %d need feature level 5: start all nodes with that level"
            .formatted(size, limit));
  }

  /** Checks only the limit for a whole saga. The value replaces any that the step has. */
  public static Optional<String> problemOfTotal(Progress saga, String step, Facts value) {
    int added = countedBytes(step, value);
    if (added == 0) {
      return Optional.empty();
    }
    int total = saga.facts().bytes() + added;
    for (StepProgress other : saga.steps()) {
      total += other.name().equals(step) ? 0 : countedBytes(other.name(), other.results());
    }
    return total <= MAX_BYTES
        ? Optional.empty()
        : Optional.of(
            "with its %d bytes the saga would have %d, and may have %d: store a large value elsewhere, and pass its id"
                .formatted(added, total, MAX_BYTES));
  }

  /**
   * Small results of elements do not count, so a list that has begun is not stopped halfway. Nor
   * does what is kept from the previous round, in which it has counted.
   */
  private static int countedBytes(String step, Facts value) {
    int bytes = value.bytes();
    boolean isFree =
        bytes <= FREE_BYTES
            || (bytes <= SMALL_BYTES && StepNames.element(step).isPresent())
            || step.startsWith(Rounds.PREVIOUS + LocalStep.SIGNAL);
    return isFree ? 0 : bytes;
  }

  static boolean isLarge(Facts value) {
    return value.bytes() > SMALL_BYTES;
  }

  private static boolean hasUsedLevel5(Progress saga) {
    return isLarge(saga.facts())
        || saga.steps().stream().anyMatch(it -> isLarge(it.results()))
        || Elements.count(saga) > SMALL_ELEMENTS;
  }

  /** Returns the size of a saga, or 0 if version 0.5 could have sent it in a message. */
  static int largeBytes(Progress saga) {
    int total = saga.facts().bytes();
    for (StepProgress step : saga.steps()) {
      total += Standings.STEP_BYTES + step.results().bytes();
    }
    return total > Standings.MAX_BYTES || hasUsedLevel5(saga) ? total : 0;
  }

  /** Adds an optional entry, unless that makes the value large or exceeds its limit. */
  public static Facts withIfSpace(Facts value, String name, String text) {
    Facts more = Callbacks.call(() -> value.with(name, text), noSpace -> value);
    return isLarge(more) && !isLarge(value) ? value : more;
  }

  /** Returns an upper bound of the value's size in a remote message. */
  public static int inMessage(Facts value) {
    return 16 + 8 * value.entries().size() + value.bytes();
  }
}
