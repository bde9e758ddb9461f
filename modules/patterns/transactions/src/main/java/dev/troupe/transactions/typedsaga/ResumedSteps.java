package dev.troupe.transactions.typedsaga;

import dev.troupe.core.calendar.LateRetries;
import dev.troupe.core.extension.RejectedException;
import dev.troupe.transactions.saga.LocalStep;
import dev.troupe.transactions.saga.Saga;
import dev.troupe.transactions.saga.Saga.StepStanding;
import dev.troupe.transactions.saga.SagaStatus;
import dev.troupe.transactions.saga.StepStatus;
import dev.troupe.transactions.saga.StopNotes;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the steps that resuming a saga would call again, and checks their age. */
final class ResumedSteps {
  private static final Set<StepStatus> ACTIONS =
      EnumSet.of(StepStatus.DOING, StepStatus.REFUSED, StepStatus.UNKNOWN);
  private static final Set<StepStatus> COMPENSATIONS =
      EnumSet.of(StepStatus.COMPENSATING, StepStatus.COMPENSATION_FAILED);

  /** For how long providers commonly remember an idempotency key, at the least. */
  private static final Duration PROVIDERS_KEY_TTL = Duration.ofDays(1);

  /**
   * Resuming grants a step its attempts again, which take up to a day by default. So they can
   * outlast its key unless the step is still about as young as a new one.
   */
  private static final Duration MAX_UNCONFIRMED_AGE = Duration.ofHours(1);

  private static final int MAX_NAMED = 5;

  record Repeated(StepStanding step, String description, Instant began) {
    private boolean isOlderThan(Duration age, Instant now) {
      return !began.plus(age).isAfter(now);
    }
  }

  private ResumedSteps() {}

  static void check(Saga.Standing saga, LateRetries retries, Optional<Instant> longKeysSince) {
    repeated(saga, step -> true)
        .forEach(it -> retries.check(it.description, it.began, longKeysSince));
  }

  /**
   * Returns whether only a command with its id may resume a parked saga. An operator may be
   * repairing a stopped one. A step in doubt would be performed again, once its provider has
   * forgotten its key.
   */
  static boolean needsOwnCommand(Saga.Standing saga, Instant now) {
    return StopNotes.isStopped(saga.status(), saga.note())
        || (StopNotes.isInDoubt(saga.note())
            && repeatedSinceAWait(saga).anyMatch(it -> it.isOlderThan(PROVIDERS_KEY_TTL, now)));
  }

  /** Returns the steps that may have had an effect, and whose new attempts could repeat it. */
  static List<Repeated> risky(Saga.Standing saga, Instant now) {
    return repeatedSinceAWait(saga)
        .filter(it -> it.step.status() != StepStatus.REFUSED || it.step.attempts() > 1)
        .filter(it -> it.isOlderThan(MAX_UNCONFIRMED_AGE, now))
        .toList();
  }

  /** Asks for a confirmation if there are any {@link #risky} steps. */
  static void requireNone(List<Repeated> risky, Instant now) {
    if (risky.isEmpty()) {
      return;
    }
    String oldest =
        risky.stream()
            .sorted(Comparator.comparing(Repeated::began))
            .limit(MAX_NAMED)
            .map(
                it ->
                    "%s (%d h)"
                        .formatted(it.description, Duration.between(it.began, now).toHours()))
            .collect(Collectors.joining(", "));
    throw RejectedException.unconfirmed(
        ("Nothing was retried, because some failed steps may have had an effect."
                + " A retry repeats it if the provider has forgotten the idempotency key, which many do after 24 hours."
                + " Steps in all: %d; the oldest: %s."
                + " Check that the cause is fixed, and settle the steps that are older than your provider's keys."
                + " Then retry with --confirm, ?confirm=true or deadLetterQueue().confirmed()")
            .formatted(risky.size(), oldest));
  }

  /**
   * Only a wait proves that a step began later than its saga or round, because any other step may
   * have run in parallel.
   */
  private static Stream<Repeated> repeatedSinceAWait(Saga.Standing saga) {
    return repeated(saga, it -> it.participant().equals(LocalStep.WAITS)).stream();
  }

  private static List<Repeated> repeated(Saga.Standing saga, Predicate<StepStanding> precedes) {
    if (saga.status() != SagaStatus.PARKED) {
      return List.of();
    }
    boolean isBackward =
        saga.steps().stream()
            .map(StepStanding::status)
            .anyMatch(it -> COMPENSATIONS.contains(it) || it == StepStatus.COMPENSATED);
    Set<StepStatus> repeated = isBackward ? COMPENSATIONS : ACTIONS;
    var found = new ArrayList<Repeated>();
    for (StepStanding step : saga.steps()) {
      if (repeated.contains(step.status()) && !step.participant().equals(LocalStep.WAITS)) {
        var earlier =
            saga.steps().stream()
                .takeWhile(it -> isBackward || !it.equals(step))
                .filter(it -> !repeated.contains(it.status()) && precedes.test(it));
        String description =
            "the %s '%s' of the saga %s"
                .formatted(
                    isBackward ? "compensation of" : "step",
                    LocalStep.label(step.name()),
                    saga.id().client());
        found.add(new Repeated(step, description, began(saga, step, earlier)));
      }
    }
    return List.copyOf(found);
  }

  /**
   * A step stores only its latest attempt. It began when the steps before it had ended, or with its
   * round, which is the time of the pending steps.
   */
  private static Instant began(
      Saga.Standing saga, StepStanding step, Stream<StepStanding> earlier) {
    return Stream.concat(
            earlier, saga.steps().stream().filter(it -> it.status() == StepStatus.PENDING))
        .map(StepStanding::since)
        .filter(it -> !it.isAfter(step.since()))
        .max(Comparator.naturalOrder())
        .orElse(saga.started());
  }
}
