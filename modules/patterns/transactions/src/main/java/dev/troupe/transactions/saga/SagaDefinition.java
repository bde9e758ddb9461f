package dev.troupe.transactions.saga;

import dev.troupe.text.Texts;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Defines one kind of saga: its steps, and the functions that build their requests.
 *
 * <p>Every step before the <em>pivot</em> must have a compensation, or declare that it needs none.
 * If the pivot is refused, the saga is compensated. Once the pivot has succeeded, the saga only
 * moves forward, so later steps have no compensation. A saga without a pivot can be compensated
 * until its last step has succeeded.
 *
 * <pre>{@code
 * SagaDefinition.named("order", 1)
 *     .deadline(Duration.ofMinutes(5))
 *     .step(Step.of("reserve", "stock", "reserve", Known::data).undoneBy("release", Known::data))
 *     .step(Step.of("charge", "payments", "charge", Known::data).undoneBy("refund", Known::data))
 *     .pivot(Step.of("ship", "shipping", "ship", Known::data))
 *     .build();
 * }</pre>
 *
 * @param version increase it whenever the steps change; a saga keeps the version that it started
 *     with
 * @param deadline the time after which a saga that has not requested its pivot is compensated;
 *     empty for no limit. More than 100 years counts as 100 years
 */
public record SagaDefinition(
    String name, int version, Optional<Duration> deadline, List<Stage> stages) {

  public static final int MOST_STEPS = 32;

  /**
   * @throws IllegalArgumentException if a value or a step is invalid; the message names it
   */
  public SagaDefinition {
    stages = List.copyOf(stages);
    Texts.whole("the name of a saga definition", name);
    refuse(name.isBlank(), "a definition needs a name");
    refuse(version < 1, "%s: version = %d: use 1 or more", name, version);
    deadline.ifPresent(
        d -> refuse(d.isNegative() || d.isZero(), "%s: deadline = %s: more than 0", name, d));
    var steps = stepsOf(stages).toList();
    refuse(
        steps.isEmpty() || steps.size() > MOST_STEPS,
        "%s: %d steps: use 1 to %d",
        name,
        steps.size(),
        MOST_STEPS);
    var names = new TreeSet<String>();
    steps.forEach(
        s -> refuse(!names.add(s.name()), "%s: two steps '%s': rename one", name, s.name()));
    refuse(
        stages.stream().filter(Stage::pivot).count() > 1,
        "%s: several pivots: keep only the first",
        name);
    int pivot = pivot(stages);
    for (int i = 0; i < stages.size(); i++) {
      for (Step step : stages.get(i).steps()) {
        check(name, step, i < pivot, deadline.isPresent());
      }
    }
  }

  private static void check(String name, Step step, boolean before, boolean timed) {
    refuse(
        before && step.undo().isEmpty() && !step.leavesNothing(),
        "%s: '%s' may have to be compensated: add compensatedBy (on a Step, undoneBy) or"
            + " leavingNothing, or make it the pivot. In compensatedBy, await any stage with"
            + " toCompletableFuture().get(). Unless the callee can cancel by key, use reversedBy instead",
        name,
        step.name());
    refuse(
        !before && step.undo().isPresent(),
        "%s: '%s' is never compensated, because it is not before the pivot: remove its compensation",
        name,
        step.name());
    refuse(
        step.action().policy().maxAttempts() == Integer.MAX_VALUE && !(before && timed),
        "%s: '%s' would be retried indefinitely: give it a saga deadline and a place before the pivot,"
            + " or a number of attempts",
        name,
        step.name());
    refuse(
        step.undo().filter(it -> it.policy().maxAttempts() == Integer.MAX_VALUE).isPresent(),
        "%s: the deadline does not limit the compensation of '%s': use a number of attempts",
        name,
        step.name());
  }

  /** Returns a builder for a definition. */
  public static Builder named(String name, int version) {
    return new Builder(name, version);
  }

  /** Returns the names of all steps, in order. */
  public List<String> steps() {
    return stepsOf(stages).map(Step::name).toList();
  }

  /** Returns the participants of all steps, sorted. */
  public List<String> participants() {
    return stepsOf(stages).map(Step::participant).distinct().sorted().toList();
  }

  private static Stream<Step> stepsOf(List<Stage> stages) {
    return stages.stream().flatMap(stage -> stage.steps().stream());
  }

  static int pivot(List<Stage> stages) {
    int index = 0;
    while (index < stages.size() && !stages.get(index).pivot()) {
      index++;
    }
    return index;
  }

  private static void refuse(boolean bad, String reason, Object... values) {
    if (bad) {
      throw new IllegalArgumentException("saga " + reason.formatted(values));
    }
  }

  /** Builds a definition from stages, in the order of the calls. */
  public static final class Builder {
    private final String name;
    private final int version;
    private final List<Stage> stages = new ArrayList<>();
    private Optional<Duration> deadline = Optional.empty();

    private Builder(String name, int version) {
      this.name = name;
      this.version = version;
    }

    /** Compensates a saga that has not reached its pivot this long after its start. */
    public Builder deadline(Duration time) {
      deadline = Optional.of(time);
      return this;
    }

    /** Adds a step. */
    public Builder step(Step step) {
      return together(step);
    }

    /** Adds steps that run in parallel. */
    public Builder together(Step... steps) {
      stages.add(new Stage(List.of(steps), false));
      return this;
    }

    /** Adds the pivot: the step after whose success the saga can no longer be compensated. */
    public Builder pivot(Step step) {
      stages.add(new Stage(List.of(step), true));
      return this;
    }

    /**
     * Returns the definition.
     *
     * @throws IllegalArgumentException if it is invalid
     */
    public SagaDefinition build() {
      return new SagaDefinition(name, version, deadline, stages);
    }
  }
}
