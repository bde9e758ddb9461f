package dev.troupe.harness.script;

import com.typesafe.config.ConfigUtil;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * Finds the keys of a script whose value replaces an earlier one. HOCON keeps only the last value,
 * so a second {@code faults} would silently drop the first, and the run would pass without it.
 *
 * <p>Config's parser does not show repeated keys, so this class scans the text after that parser
 * has accepted it. It allows what loses nothing: objects that merge, {@code +=}, and a value that
 * substitutes the earlier one. In {@code settings}, overriding is customary.
 */
final class RepeatedKeys {

  private static final Pattern TOKEN =
      Pattern.compile(
          String.join(
              "|",
              "\"\"\"(?s:.*?)\"\"\"+",
              "\"(?:[^\"\\\\]++|\\\\.)*+\"",
              "(?:#|//)[^\\n]*+",
              "\\$\\{[^}]*+}",
              "\\+=",
              "[^\"#/$+{}\\[\\],=:\\n]++",
              "(?s:.)"));

  private static final List<String> ENDS_OF_KEY = List.of("=", ":", "+=", "{");
  private static final List<String> ENDS_OF_VALUE = List.of("\n", ",", "}", "]");

  private record Token(String text, int line, int start) {}

  private enum Kind {
    OBJECT,
    OTHER,
    /** It may include the earlier value of its key. */
    UNKNOWN
  }

  private record Value(Kind kind, int line, boolean mayOverride, Map<String, Value> fields) {
    Value(Kind kind, int line, boolean mayOverride) {
      this(kind, line, mayOverride, new TreeMap<>());
    }
  }

  private final List<Token> tokens = new ArrayList<>();
  private final String text;
  private final Problems problems;
  private int next;

  private RepeatedKeys(String text, Problems problems) {
    this.text = text;
    this.problems = problems;
    int line = 1;
    for (MatchResult match : TOKEN.matcher(text).results().toList()) {
      String token = match.group();
      boolean isComment = token.startsWith("#") || token.startsWith("//");
      if (token.equals("\n") || !(isComment || token.matches("[\\s\\p{Z}\\uFEFF]+"))) {
        tokens.add(new Token(token, line, match.start()));
      }
      line += (int) token.chars().filter(it -> it == '\n').count();
    }
  }

  /** Reports each repeated key of a text that is valid HOCON. */
  static void check(String text, Problems problems) {
    var scanner = new RepeatedKeys(text, problems);
    scanner.skipSeparators();
    scanner.take("{"); // The braces of the whole script are optional.
    scanner.fields(new Value(Kind.OBJECT, 1, false));
  }

  /** Reads the fields of an object, and its closing brace. */
  private void fields(Value object) {
    for (skipSeparators(); hasNext() && !take("}"); skipSeparators()) {
      int line = tokens.get(next).line();
      List<String> path = key();
      boolean appends = take("+=");
      while (take("=") || take(":") || take("\n")) {
        // The value may begin on the next line.
      }
      Value parent = object;
      for (String key : path.subList(0, path.size() - 1)) {
        parent = assign(parent, key, Kind.OBJECT, line);
      }
      Kind kind =
          appends || mayKeepEarlierValue(path.getLast())
              ? Kind.UNKNOWN
              : peek().equals("{") ? Kind.OBJECT : Kind.OTHER;
      value(assign(parent, path.getLast(), kind, line));
    }
  }

  private List<String> key() {
    int start = tokens.get(next).start();
    int end = start;
    for (; !ENDS_OF_KEY.contains(peek()); next++) {
      if (!peek().equals("\n")) {
        end = tokens.get(next).start() + peek().length();
      }
    }
    return ConfigUtil.splitPath(text.substring(start, end));
  }

  /** Returns whether the value that begins here is only a substitution, or substitutes its key. */
  private boolean mayKeepEarlierValue(String key) {
    List<Token> rest = tokens.subList(next, tokens.size());
    if (peek().startsWith("${")
        && (rest.size() == 1 || ENDS_OF_VALUE.contains(rest.get(1).text()))) {
      return peek().startsWith("${?") || substitutes(peek(), key);
    }
    int depth = 0;
    for (Token token : rest) {
      if (depth == 0 && (substitutes(token.text(), key) || ENDS_OF_VALUE.contains(token.text()))) {
        return substitutes(token.text(), key);
      }
      switch (token.text()) {
        case "{", "[" -> depth++;
        case "}", "]" -> depth--;
        default -> {}
      }
    }
    return false;
  }

  private static boolean substitutes(String token, String key) {
    return token.matches("\\$\\{\\??(.*\\.)?\\s*" + Pattern.quote(key) + "\\s*}");
  }

  private Value assign(Value object, String key, Kind kind, int line) {
    Value earlier = object.fields().get(key);
    if (earlier != null && kind == Kind.OBJECT && earlier.kind() != Kind.OTHER) {
      return earlier;
    }
    boolean mayOverride = object.mayOverride() || key.equals("settings");
    if (earlier != null && kind != Kind.UNKNOWN && !mayOverride) {
      problems.add(
          line,
          "'%s' is set again, which would discard its value in line %d: %s"
              .formatted(key, earlier.line(), remedy(key)));
    }
    var value = new Value(kind, line, mayOverride);
    object.fields().put(key, value);
    return value;
  }

  private void value(Value target) {
    while (hasNext() && !ENDS_OF_VALUE.contains(peek())) {
      if (take("{")) {
        fields(target);
      } else if (take("[")) {
        for (skipSeparators(); !take("]"); skipSeparators()) {
          value(new Value(Kind.OBJECT, target.line(), target.mayOverride()));
        }
      } else {
        next++;
      }
    }
  }

  private static String remedy(String key) {
    return List.of("faults", "expect", "reached", "pattern").contains(key)
        ? "put all entries into one list"
        : FaultKeyword.keys().contains(key) || List.of("at", "when", "for").contains(key)
            ? "give each fault its own braces"
            : "keep only one of them";
  }

  private void skipSeparators() {
    while (take("\n") || take(",")) {
      // Either ends a field or an element.
    }
  }

  private boolean take(String token) {
    boolean isNext = hasNext() && peek().equals(token);
    next += isNext ? 1 : 0;
    return isNext;
  }

  private boolean hasNext() {
    return next < tokens.size();
  }

  private String peek() {
    return tokens.get(next).text();
  }
}
