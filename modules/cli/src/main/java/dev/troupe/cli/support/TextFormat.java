package dev.troupe.cli.support;

/** Formats text for a terminal. */
public final class TextFormat {

  private static final int WIDTH = 96;

  private TextFormat() {}

  /**
   * Wraps the text to 96 characters after the indent, collapsing whitespace. Ends with a newline.
   */
  public static String wrapped(String text, String indent) {
    var lines = new StringBuilder();
    var line = new StringBuilder();
    for (String word : text.strip().split("\\s+")) {
      if (!line.isEmpty() && line.length() + 1 + word.length() > WIDTH) {
        lines.append(indent).append(line).append('\n');
        line.setLength(0);
      }
      line.append(line.isEmpty() ? "" : " ").append(word);
    }
    return lines.append(indent).append(line).append('\n').toString();
  }

  /** Replaces control characters in untrusted text, which could otherwise control the terminal. */
  public static String clean(String text) {
    return text.replaceAll("[\\p{Cc}\\p{Cs}]", "\uFFFD");
  }
}
