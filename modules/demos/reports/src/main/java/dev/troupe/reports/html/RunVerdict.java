package dev.troupe.reports.html;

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
}
