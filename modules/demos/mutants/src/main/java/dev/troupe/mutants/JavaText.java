package dev.troupe.mutants;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Java source, or some lines of it, that is compared token by token. Comments and white space do
 * not count, so rewording or reformatting a file leaves the patches of mutants valid. Each line of
 * a text block is one token.
 */
final class JavaText {

  private static final String DELIMITER = "\"\"\"";

  private static final Pattern IN_CODE =
      Pattern.compile(
          """
          (?<comment> //.* | /\\*[\\s\\S]*?(?:\\*/|\\z) )
          | "{3} | "(?:[^"\\\\\\n]++|\\\\.)*+" | '(?:[^'\\\\\\n]++|\\\\.)*+'
          | \\d[\\w.]* | \\p{javaJavaIdentifierPart}+
          | \\+\\+ | -- | && | \\|\\| | -> | :: | [-+*/%&|^!=<>]= | \\S
          """,
          Pattern.COMMENTS);

  private static final Pattern IN_TEXT_BLOCK =
      Pattern.compile("\"{3}|(?=\\S)(?:[^\"\\\\\\n]++|\\\\.?|\"(?!\"\"))++");

  /** The lines of a hunk can begin in the middle of a block comment. */
  private static final Pattern REST_OF_COMMENT =
      Pattern.compile("(?:[ \\t]*\\*(?!/).*\\n)*?[ \\t]*\\*(?:.*\\*)?/[ \\t]*(?=\\n|\\z)");

  private record Token(String text, boolean isInTextBlock) {}

  private record Span(int start, int end) {}

  private final String text;
  private final boolean beginsInTextBlock;
  private final List<Token> tokens = new ArrayList<>();
  private final List<Span> spans = new ArrayList<>();

  JavaText(String text) {
    this(text, false);
  }

  private JavaText(String text, boolean beginsInTextBlock) {
    this.text = text;
    this.beginsInTextBlock = beginsInTextBlock;
    Matcher rest = REST_OF_COMMENT.matcher(text);
    int position = !beginsInTextBlock && rest.lookingAt() ? rest.end() : 0;
    boolean isInTextBlock = beginsInTextBlock;
    Matcher next = IN_CODE.matcher(text);
    while (next.usePattern(isInTextBlock ? IN_TEXT_BLOCK : IN_CODE).find(position)) {
      position = next.end();
      if (isInTextBlock || next.group("comment") == null) {
        tokens.add(new Token(next.group().strip(), isInTextBlock));
        spans.add(new Span(next.start(), next.end()));
        isInTextBlock ^= next.group().equals(DELIMITER);
      }
    }
  }

  /** Returns how often the tokens of {@code part} occur; 0 if it has none. */
  int occurrences(JavaText part) {
    return part.readings().mapToInt(this::count).sum();
  }

  /** Replaces the first occurrence of {@code part}, which must exist. */
  JavaText replace(JavaText part, JavaText replacement) {
    JavaText found =
        part.readings().filter(reading -> count(reading) > 0).findFirst().orElseThrow();
    int first = Collections.indexOfSubList(tokens, found.tokens);
    int last = first + found.tokens.size() - 1;
    return new JavaText(
        text.substring(0, spans.get(first).start())
            + new JavaText(replacement.text, found.beginsInTextBlock).fromFirstToLastToken()
            + text.substring(spans.get(last).end()));
  }

  /** The lines of a hunk do not show whether they begin in code or in a text block. */
  private Stream<JavaText> readings() {
    return Stream.of(this, new JavaText(text, true)).filter(reading -> !reading.tokens.isEmpty());
  }

  private int count(JavaText part) {
    int count = 0;
    for (int at = 0; at + part.tokens.size() <= tokens.size(); at++) {
      if (tokens.subList(at, at + part.tokens.size()).equals(part.tokens)) {
        count++;
      }
    }
    return count;
  }

  private String fromFirstToLastToken() {
    return spans.isEmpty() ? "" : text.substring(spans.getFirst().start(), spans.getLast().end());
  }

  @Override
  public String toString() {
    return text;
  }
}
