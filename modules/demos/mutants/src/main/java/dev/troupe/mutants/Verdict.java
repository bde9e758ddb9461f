package dev.troupe.mutants;

import java.util.OptionalLong;

/** The result for a mutant. Only {@link Caught} is a success. */
public sealed interface Verdict {

  /**
   * @param by the test or check that failed
   * @param seed the failing seed, if known
   * @param detail the failure message
   */
  record Caught(String by, OptionalLong seed, String detail) implements Verdict {}

  /** The killer passed, so it does not test what it claims to. */
  record Survived(String detail) implements Verdict {}

  /** The sources have changed, and the patch no longer applies. */
  record DoesNotApply(String detail) implements Verdict {}

  /** The mutant does not compile; the detail has the compiler's errors. */
  record DoesNotCompile(String detail) implements Verdict {}

  /** The killer also fails on the unmodified code, so its failure proves nothing. */
  record KillerNotGreen(String detail) implements Verdict {}

  /** The killer timed out, and the patch does not declare that as expected. */
  record TimedOut(String detail) implements Verdict {}

  /** The killer could not run: it was not found, has no tests, or did not link. */
  record NotRun(String detail) implements Verdict {}

  String detail();

  /** Returns the verdict as text. */
  default String words() {
    return switch (this) {
      case Caught caught -> "caught";
      case Survived survived -> "SURVIVED";
      case DoesNotApply stale -> "does not apply";
      case DoesNotCompile broken -> "does not compile";
      case KillerNotGreen red -> "killer is not green";
      case TimedOut late -> "timed out";
      case NotRun missing -> "killer did not run";
    };
  }

  default boolean isCaught() {
    return this instanceof Caught;
  }
}
