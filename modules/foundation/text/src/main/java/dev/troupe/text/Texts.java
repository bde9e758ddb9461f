package dev.troupe.text;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Optional;

/**
 * Validates strings that are sent between nodes or stored. A Java string can contain an unpaired
 * surrogate, such as half of an emoji, which no encoding can represent. Such strings are rejected
 * on input, because serializing them later would fail.
 */
public final class Texts {

  private Texts() {}

  /** Returns an error message with a remedy if the string contains an unpaired surrogate. */
  public static Optional<String> fault(String text) {
    for (int i = 0; i < text.length(); i++) {
      char c = text.charAt(i);
      if (Character.isHighSurrogate(c)
          && i + 1 < text.length()
          && Character.isLowSurrogate(text.charAt(i + 1))) {
        i++;
      } else if (Character.isSurrogate(c)) {
        return Optional.of(
            "character %d is an unpaired surrogate (\\u%04x), such as half of an emoji: send the whole character or remove it"
                .formatted(i + 1, (int) c));
      }
    }
    return Optional.empty();
  }

  /**
   * Returns the string if it is well-formed.
   *
   * @param name what the string is, for the error message
   * @throws IllegalArgumentException if it contains an unpaired surrogate
   */
  public static String whole(String name, String text) {
    fault(text)
        .ifPresent(
            fault -> {
              throw new IllegalArgumentException(name + ": " + fault);
            });
    return text;
  }

  /**
   * Returns a string that cannot forge or disguise a log line: its first 300 chars, with line
   * breaks, control characters and invisible formatting characters as Unicode escapes.
   */
  public static String oneLine(String text) {
    if (text.length() <= 300 && isPrintableAscii(text)) {
      return text;
    }
    var line = new StringBuilder();
    for (char c : cut(text, 300).toCharArray()) {
      switch (Character.getType(c)) {
        case Character.CONTROL,
            Character.FORMAT,
            Character.LINE_SEPARATOR,
            Character.PARAGRAPH_SEPARATOR ->
            line.append("\\u%04x".formatted((int) c));
        default -> line.append(c);
      }
    }
    return line.toString();
  }

  private static boolean isPrintableAscii(String text) {
    for (int i = 0; i < text.length(); i++) {
      if (text.charAt(i) < ' ' || text.charAt(i) > '~') {
        return false;
      }
    }
    return true;
  }

  /**
   * Truncates a string for display to at most {@code most} chars, ending in an ellipsis if it was
   * longer. An unpaired surrogate becomes a question mark.
   */
  public static String cut(String text, int most) {
    if (text.length() > most) {
      int end = most - 1;
      return cut(
          text.substring(0, Character.isHighSurrogate(text.charAt(end - 1)) ? end - 1 : end) + "…",
          most);
    }
    return fault(text).isEmpty() ? text : new String(text.getBytes(UTF_8), UTF_8);
  }
}
