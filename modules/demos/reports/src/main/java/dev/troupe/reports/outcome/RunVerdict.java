package dev.troupe.reports.outcome;

import dev.troupe.checkers.Verdict;
import java.util.Locale;

/** The verdict on the run of the pattern or the twin. */
public enum RunVerdict {
  HOLDS,
  BROKEN,
  /** A check saw too little, or a condition in {@code reached} was never met. */
  INCONCLUSIVE;

  /** Returns the name used in files: {@code holds}, {@code broken} or {@code inconclusive}. */
  public String label() {
    return name().toLowerCase(Locale.ROOT);
  }

  /** Returns the verdict of a run that one check decides. */
  public static RunVerdict of(Verdict check) {
    return switch (check) {
      case HOLDS -> HOLDS;
      case BROKEN -> BROKEN;
      case UNKNOWN -> INCONCLUSIVE;
    };
  }

  /** Returns a symbol that does not rely on colour. */
  public String symbol() {
    return switch (this) {
      case HOLDS -> "✓";
      case BROKEN -> "✗";
      case INCONCLUSIVE -> "?";
    };
  }
}
