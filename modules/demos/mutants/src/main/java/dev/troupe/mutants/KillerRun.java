package dev.troupe.mutants;

import java.util.OptionalLong;

/** The outcome of running a killer. */
sealed interface KillerRun {

  record Passed() implements KillerRun {}

  /**
   * @param by the test or check that failed
   * @param seed the failing seed, if known
   * @param detail the failure message
   */
  record Failed(String by, OptionalLong seed, String detail) implements KillerRun {}

  /** The killer exceeded its time limit. */
  record Hung(String detail) implements KillerRun {}

  /** The killer proved nothing: it was not found, has no tests, did not link, or its JVM exited. */
  record NotRun(String detail) implements KillerRun {}
}
