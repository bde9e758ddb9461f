package dev.troupe.simulation.chart;

import java.util.Locale;
import org.apiguardian.api.API;

/** Text formatting that the page and the terminal output share. */
@API(status = API.Status.INTERNAL)
public final class Texts {
  private Texts() {}

  /**
   * Sanitizes untrusted text. Control characters and lone surrogates become U+FFFD, because they
   * can control a terminal and are invalid in XML.
   */
  public static String clean(String text) {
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

  /** Truncates to {@code maxLength} characters, the last of which is then an ellipsis. */
  public static String clipped(String text, int maxLength) {
    return text.length() <= maxLength ? text : text.substring(0, maxLength - 1) + "…";
  }

  /** Formats a number with at most two decimals and no trailing zeros. */
  public static String number(Number value) {
    String text = String.format(Locale.ROOT, "%.2f", value.doubleValue());
    return text.replaceFirst("\\.?0+$", "");
  }

  /** Returns {@code 1 write} or {@code 2 writes}. */
  public static String count(long count, String one) {
    return count + " " + one + (count == 1 ? "" : "s");
  }
}
