package dev.troupe.simulation;

import dev.troupe.core.extension.Callbacks;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The failure of a run. Its message gives the seed, the time, the reason and how to replay it. In
 * an {@linkplain Sweep#explainedIn explained sweep} it also shows what led to the failure.
 */
public final class SimulationFailure extends AssertionError {

  private static final long serialVersionUID = 1;
  private static final List<String> ASSERTION_LIBRARIES =
      List.of("java.", "jdk.", "scala.", "org.assertj.", "org.junit.", "org.scalatest.");

  /**
   * Why a run failed.
   *
   * @param what the reason, without seed and time
   * @param kind equal for failures that count as the same while shrinking
   * @param isOfLastStep whether the latest step caused it, rather than the test noticing it later
   */
  record Reason(String what, String kind, boolean isOfLastStep) {

    /**
     * Returns a reason whose kind is its text without identity hashes, UUIDs, numbers and lists.
     */
    static Reason of(String what, boolean isOfLastStep) {
      String kind =
          what.replaceAll("@\\p{XDigit}+\\b|\\p{XDigit}{8}-[\\p{XDigit}-]{27}", "#")
              .replaceAll("\\d+(\\.\\d+)?|\\[[^]]*]|\\{[^}]*}", "#");
      return new Reason(what, kind, isOfLastStep);
    }
  }

  private final long seed;
  private final String headline;
  private final transient Reason reason;

  private SimulationFailure(
      long seed, Reason reason, String headline, String message, Throwable cause) {
    super(message, cause);
    this.seed = seed;
    this.reason = reason;
    this.headline = headline;
  }

  /** Creates a failure that describes the run's current state. */
  static SimulationFailure of(Simulation run, Reason reason, Throwable cause) {
    run.context().attempt().focusOn(run);
    String headline =
        "seed %d, %.6f s, step %d: %s"
            .formatted(run.seed(), run.time().toNanos() / 1e9, run.steps(), reason.what());
    var text =
        new StringBuilder(
            "%s%n%s%nThe last steps:"
                .formatted(headline, run.context().attempt().replay(run.seed())));
    run.trace().last().forEach(entry -> text.append("%n  ".formatted()).append(entry));
    return new SimulationFailure(run.seed(), reason, headline, text.toString(), cause);
  }

  /** ScalaTest's assertions throw no {@link AssertionError}. */
  static boolean isAssertion(Throwable thrown) {
    return Callbacks.isAssertion(thrown);
  }

  /** Wraps a failed assertion of the test. Its kind is the lines that led to the assertion. */
  static SimulationFailure ofAssertion(long seed, Throwable failed, String replay) {
    String lines =
        Arrays.stream(failed.getStackTrace())
            .takeWhile(at -> !at.getClassName().equals(Attempt.class.getName()))
            .filter(at -> ASSERTION_LIBRARIES.stream().noneMatch(at.getClassName()::startsWith))
            .map(at -> at.getClassName() + ":" + at.getLineNumber())
            .collect(Collectors.joining(" "));
    String headline = "seed %d: %s".formatted(seed, failed);
    return new SimulationFailure(
        seed,
        new Reason(failed.toString(), lines, false),
        headline,
        headline + System.lineSeparator() + replay,
        failed);
  }

  SimulationFailure withMessage(String message) {
    var copy = new SimulationFailure(seed, reason, headline, message, getCause());
    copy.setStackTrace(getStackTrace());
    return copy;
  }

  /** Adds a remedy to the headline, which an explanation keeps. */
  SimulationFailure withAdvice(Optional<String> remedy) {
    String advised =
        headline + remedy.map(it -> System.lineSeparator() + "Remedy: " + it).orElse("");
    return new SimulationFailure(
        seed, reason, advised, getMessage().replace(headline, advised), getCause());
  }

  SimulationFailure withNote(String note) {
    return withMessage(getMessage().replace(headline, headline + System.lineSeparator() + note));
  }

  /** Returns the seed that reproduces the failure. */
  public long seed() {
    return seed;
  }

  /** Returns the reason with seed, time and step. */
  String headline() {
    return headline;
  }

  String what() {
    return reason.what();
  }

  String kind() {
    return reason.kind();
  }

  boolean isOfLastStep() {
    return reason.isOfLastStep();
  }

  /** Repeating such a failure would take the watchdog's limit of real time, each time. */
  boolean isBlockedStep() {
    return what().startsWith("a step blocks");
  }
}
