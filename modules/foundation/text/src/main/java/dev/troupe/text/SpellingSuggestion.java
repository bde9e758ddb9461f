package dev.troupe.text;

import java.util.Collection;
import java.util.Optional;

/** Suggests a correction for a mistyped name. */
public final class SpellingSuggestion {
  private SpellingSuggestion() {}

  /** Returns a clause for an error message that suggests the closest name, or the empty string. */
  public static String hint(String name, Collection<String> known) {
    return to(name, known).map("; did you mean '%s'?"::formatted).orElse("");
  }

  /** The first known name with the fewest edits, if half of the letters or fewer differ. */
  public static Optional<String> to(String name, Collection<String> known) {
    String best = null;
    int fewest = Integer.MAX_VALUE;
    for (String candidate : known) {
      int edits = edits(name, candidate);
      if (edits < fewest && edits <= Math.max(name.length(), candidate.length()) / 2) {
        best = candidate;
        fewest = edits;
      }
    }
    return Optional.ofNullable(best);
  }

  /** Levenshtein's distance: insertions, deletions and substitutions. */
  static int edits(String a, String b) {
    int[] row = new int[b.length() + 1];
    for (int j = 0; j <= b.length(); j++) {
      row[j] = j;
    }
    for (int i = 1; i <= a.length(); i++) {
      int diagonal = row[0];
      row[0] = i;
      for (int j = 1; j <= b.length(); j++) {
        int substituted = diagonal + (a.charAt(i - 1) == b.charAt(j - 1) ? 0 : 1);
        diagonal = row[j];
        row[j] = Math.min(substituted, 1 + Math.min(row[j], row[j - 1]));
      }
    }
    return row[b.length()];
  }
}
