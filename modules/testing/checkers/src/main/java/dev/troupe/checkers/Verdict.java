package dev.troupe.checkers;

import java.util.Locale;

/** Whether a history satisfies a property. */
public enum Verdict {
  /** The history exercises the property and does not violate it. */
  HOLDS,
  /** The history violates the property; the evidence shows how. */
  BROKEN,
  /** No violation was found, but the history shows too little, or the checker reached a limit. */
  UNKNOWN;

  /** Returns the name used in files: {@code holds}, {@code broken} or {@code unknown}. */
  public String label() {
    return name().toLowerCase(Locale.ROOT);
  }
}
