package dev.troupe.reports.html;

import dev.troupe.checkers.Verdict;
import java.util.Locale;

/** Text formatting that the page and the terminal output share. */
final class Texts {
  private Texts() {}

  /**
   * Sanitizes untrusted text. Control characters and lone surrogates become U+FFFD, because they
   * can control a terminal and are invalid in XML.
   */
  static String clean(String text) {
    StringBuilder clean = new StringBuilder(text.length());
    text.codePoints()
        .forEach(
            c ->
                clean.appendCodePoint(
                    Character.isISOControl(c)
                            || Character.getType(c) == Character.SURROGATE
                            || (c & 0xFFFE) == 0xFFFE
                        ? 0xFFFD
                        : c));
    return clean.toString();
  }

  /** Truncates to {@code most} characters, the last of which is then an ellipsis. */
  static String clipped(String text, int most) {
    return text.length() <= most ? text : text.substring(0, most - 1) + "…";
  }

  static String sign(Verdict verdict) {
    return switch (verdict) {
      case HOLDS -> "✓";
      case BROKEN -> "✗";
      case UNKNOWN -> "?";
    };
  }

  static String sign(RunVerdict verdict) {
    return switch (verdict) {
      case HOLDS -> "✓";
      case BROKEN -> "✗";
      case INCONCLUSIVE -> "?";
    };
  }

  /** Formats a number with at most two decimals and no trailing zeros. */
  static String number(Number value) {
    String text = String.format(Locale.ROOT, "%.2f", value.doubleValue());
    return text.replaceFirst("\\.?0+$", "");
  }

  /** Returns {@code 1 write} or {@code 2 writes}. */
  static String count(long count, String one) {
    return count + " " + one + (count == 1 ? "" : "s");
  }
}
