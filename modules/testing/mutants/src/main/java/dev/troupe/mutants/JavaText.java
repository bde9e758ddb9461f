package dev.troupe.mutants;

import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * Java source, or some lines of it, that is compared by its code alone. Comments and white space do
 * not count, so rewording or reformatting a file leaves the patches of mutants valid.
 */
final class JavaText {

  /** Literals are matched only so that a "//" inside one does not start a comment. */
  private static final Pattern LITERAL_OR_COMMENT =
      Pattern.compile(
          """
          "(?:[^"\\\\\\n]++|\\\\.)*+" | '(?:[^'\\\\\\n]++|\\\\.)*+'
          | (?<comment> //.* | /\\*.*?\\*/ | ^[\\ \\t]*/\\*[\\s\\S]*?(?:\\*/|\\z) )
          """,
          Pattern.MULTILINE | Pattern.COMMENTS);

  /** The lines of a hunk can begin in the middle of a block comment. */
  private static final Pattern REST_OF_COMMENT =
      Pattern.compile("(?:[ \\t]*\\*(?!/).*\\n)*?[ \\t]*\\*(?:.*\\*)?/[ \\t]*(?=\\n|\\z)");

  private final String text;

  /** The text with blanks in the place of comments. */
  private final String blanked;

  /** The position in the text of each character of the code. */
  private final int[] positions;

  private final String code;

  JavaText(String text) {
    this.text = text;
    blanked = withoutComments(text);
    positions =
        IntStream.range(0, blanked.length())
            .filter(i -> !Character.isWhitespace(blanked.charAt(i)))
            .toArray();
    var characters = new StringBuilder(positions.length);
    IntStream.of(positions).forEach(i -> characters.append(blanked.charAt(i)));
    code = characters.toString();
  }

  private static String withoutComments(String text) {
    var result = new StringBuilder(text);
    Matcher rest = REST_OF_COMMENT.matcher(text);
    int start = rest.lookingAt() ? rest.end() : 0;
    blank(result, 0, start);
    Matcher found = LITERAL_OR_COMMENT.matcher(text).region(start, text.length());
    while (found.find()) {
      if (found.group("comment") != null) {
        blank(result, found.start(), found.end());
      }
    }
    return result.toString();
  }

  private static void blank(StringBuilder text, int from, int to) {
    for (int i = from; i < to; i++) {
      if (text.charAt(i) != '\n') {
        text.setCharAt(i, ' ');
      }
    }
  }

  /** Returns how often the code of {@code part} occurs; 0 if it has none. */
  int occurrences(JavaText part) {
    if (part.code.isEmpty()) {
      return 0;
    }
    int count = 0;
    for (int at = code.indexOf(part.code); at >= 0; at = code.indexOf(part.code, at + 1)) {
      count++;
    }
    return count;
  }

  /** Replaces the first occurrence of {@code part}, which must exist. */
  JavaText replace(JavaText part, JavaText replacement) {
    int first = code.indexOf(part.code);
    int last = first + part.code.length() - 1;
    return new JavaText(
        text.substring(0, positions[first])
            + replacement.blanked.strip()
            + text.substring(positions[last] + 1));
  }

  @Override
  public String toString() {
    return text;
  }
}
