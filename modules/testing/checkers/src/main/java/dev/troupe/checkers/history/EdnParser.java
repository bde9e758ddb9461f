package dev.troupe.checkers.history;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.text.Texts;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * Parses a sequence of EDN values into JSON values.
 *
 * <ul>
 *   <li>Keywords, symbols and characters become strings: {@code :read} is "read", {@code :db/id} is
 *       "db/id". So do ratios and hexadecimal numbers, which JSON lacks.
 *   <li>Vectors, lists and sets become arrays in text order, as does Jepsen's {@code independent}
 *       tuple {@code [k v]}.
 *   <li>Maps become objects. A key other than a string or keyword becomes its JSON text. Keys that
 *       then collide are rejected.
 *   <li>Tags, as in {@code #inst "…"} or {@code #jepsen.history.Op{…}}, are dropped, and so is a
 *       discarded value, {@code #_ x}.
 * </ul>
 *
 * <p>No library is used, because Jepsen prints more than EDN. Parsers that follow the specification
 * reject ratios, {@code #object[Foo 0x1f "…"]}, {@code ##NaN} and stack frames such as {@code
 * Foo$$Lambda/0x07ab}, and do not bound their recursion.
 *
 * <p>Source: the EDN specification (github.com/edn-format/edn).
 */
final class EdnParser {
  private static final int DEEPEST = 200;
  private static final boolean[] DELIMITERS = new boolean[128];
  private static final JsonNodeFactory JSON = Numbers.JSON;
  private static final Pattern INTEGER = Pattern.compile("[+-]?\\d+N?");
  private static final Pattern DECIMAL =
      Pattern.compile("[+-]?\\d+(\\.\\d*)?([eE][+-]?\\d{1,9})?M?");
  private static final Pattern OTHER_NUMBER =
      Pattern.compile("[+-]?(\\d+/\\d+|0[xX][0-9a-fA-F]+|\\d{1,2}[rR][0-9a-zA-Z]+)");

  static {
    "()[]{}\";,".chars().forEach(c -> DELIMITERS[c] = true);
  }

  /** The maximum number of interned words. A history has few, and repeats them often. */
  private static final int MAX_WORDS = 10_000;

  private final Text text;
  private final Map<String, JsonNode> words = new LinkedHashMap<>();
  private int depth;
  private boolean cut;

  EdnParser(Text text) {
    this.text = text;
  }

  /** Skips whitespace and comments, and returns the first character of the next value. */
  int peek() throws IOException {
    while (true) {
      int c = text.peek();
      if (c == ';') {
        skipLine();
      } else if (c == ',' || Text.isBlank(c)) {
        text.next();
      } else if (c == '#' && text.peekSecond() == '_') {
        text.next();
        text.next();
        next();
      } else {
        return c;
      }
    }
  }

  private void skipLine() throws IOException {
    for (int c = text.peek(); c != Text.END && c != '\n' && c != '\r'; c = text.peek()) {
      text.next();
    }
  }

  /**
   * Returns the next value.
   *
   * @throws HistoryException if there is none, or it is not EDN
   */
  JsonNode next() throws IOException {
    if (++depth > DEEPEST) {
      throw new HistoryException("values nested more than %d deep".formatted(DEEPEST));
    }
    int c = peek();
    JsonNode value =
        switch (c) {
          case '[' -> list(']');
          case '(' -> list(')');
          case '{' -> map("");
          case '"' -> JSON.textNode(string());
          case '\\' -> JSON.textNode(character());
          case '#' -> dispatched();
          case ']', ')', '}' ->
              throw new HistoryException("a '%c' that closes nothing".formatted(c));
          case Text.END -> throw cutOff("a value");
          default -> atom(token());
        };
    depth--;
    return value;
  }

  private ArrayNode list(int end) throws IOException {
    text.next();
    ArrayNode list = JSON.arrayNode();
    while (hasNext(end, "a list")) {
      list.add(next());
    }
    return list;
  }

  private ObjectNode map(String namespace) throws IOException {
    text.next();
    ObjectNode map = JSON.objectNode();
    while (hasNext('}', "a map")) {
      boolean isKeyword = text.peek() == ':';
      JsonNode key = next();
      String name = key.isContainerNode() ? key.toString() : key.asText();
      String full = isKeyword && !name.contains("/") ? namespace + name : name;
      if (!hasNext('}', "a map")) {
        throw new HistoryException("key '%s' of a map has no value".formatted(full));
      }
      if (map.has(full)) {
        throw new HistoryException("key '%s' is twice in a map".formatted(full));
      }
      map.set(full, next());
    }
    return map;
  }

  /** Returns whether another value follows; if not, consumes the closing character. */
  private boolean hasNext(int end, String what) throws IOException {
    int c = peek();
    if (c == Text.END) {
      throw cutOff(what);
    }
    if (c == end) {
      text.next();
    }
    return c != end;
  }

  /** Parses a value that starts with {@code #}. */
  private JsonNode dispatched() throws IOException {
    text.next();
    return switch (text.peek()) {
      case '{' -> list('}'); // a set
      case '"' -> JSON.textNode(string()); // a regular expression
      case '#' -> {
        text.next();
        yield JSON.textNode(token()); // NaN, Inf, -Inf
      }
      case ':' -> {
        String namespace = token().substring(1);
        if (peek() != '{') {
          throw new HistoryException("#:%s is followed by no map".formatted(namespace));
        }
        yield map(namespace + "/");
      }
      default -> {
        token();
        yield next();
      }
    };
  }

  private String string() throws IOException {
    text.next();
    StringBuilder string = new StringBuilder();
    for (char c = take(); c != '"'; c = take()) {
      string.append(c == '\\' ? escaped() : c);
    }
    return string.toString();
  }

  private char escaped() throws IOException {
    char c = take();
    return switch (c) {
      case 'n' -> '\n';
      case 'r' -> '\r';
      case 't' -> '\t';
      case 'b' -> '\b';
      case 'f' -> '\f';
      case 'u' -> unicode("" + take() + take() + take() + take());
      default -> c; // a quote, a backslash, or any other escaped character
    };
  }

  private char take() throws IOException {
    int c = text.next();
    if (c == Text.END) {
      throw cutOff("a string");
    }
    return (char) c;
  }

  private static char unicode(String digits) {
    try {
      return (char) Integer.parseUnsignedInt(digits, 16);
    } catch (NumberFormatException e) {
      throw new HistoryException("'\\u%s' is no character".formatted(digits), e);
    }
  }

  /** Parses a character literal after its backslash: one character, or a name. */
  private String character() throws IOException {
    text.next();
    String name = take() + token();
    return switch (name) {
      case "newline" -> "\n";
      case "return" -> "\r";
      case "space" -> " ";
      case "tab" -> "\t";
      case "backspace" -> "\b";
      case "formfeed" -> "\f";
      default -> name.matches("u[0-9a-fA-F]{4}") ? "" + unicode(name.substring(1)) : name;
    };
  }

  /** Reads up to the next delimiter. */
  private String token() throws IOException {
    return text.word(DELIMITERS);
  }

  private JsonNode atom(String token) {
    char first = token.charAt(0);
    boolean isSigned = (first == '-' || first == '+') && token.length() > 1;
    if (Character.isDigit(token.charAt(isSigned ? 1 : 0))) {
      return number(token);
    }
    if (words.size() > MAX_WORDS) {
      words.clear();
    }
    return words.computeIfAbsent(token, EdnParser::word);
  }

  private static JsonNode word(String token) {
    return switch (token) {
      case "nil" -> JSON.nullNode();
      case "true" -> JSON.booleanNode(true);
      case "false" -> JSON.booleanNode(false);
      default -> JSON.textNode(token.startsWith(":") ? token.substring(1) : token);
    };
  }

  /** Uses the narrowest type, as Jackson does, so that numbers equal those of a JSON history. */
  private static JsonNode number(String token) {
    if (token.length() < 19 && isPlain(token)) {
      long number = Long.parseLong(token);
      return number == (int) number ? JSON.numberNode((int) number) : JSON.numberNode(number);
    }
    if (INTEGER.matcher(token).matches()) {
      return integer(token);
    }
    if (DECIMAL.matcher(token).matches()) {
      double wide = token.endsWith("M") ? Double.NaN : Double.parseDouble(token);
      return Double.isFinite(wide)
          ? JSON.numberNode(wide)
          : JSON.numberNode(new BigDecimal(token.replace("M", "")));
    }
    if (OTHER_NUMBER.matcher(token).matches()) {
      return JSON.textNode(token);
    }
    throw new HistoryException("'%s' is no number".formatted(Texts.cut(token, 41)));
  }

  private static boolean isPlain(String token) {
    for (int i = 0; i < token.length(); i++) {
      if (token.charAt(i) < '0' || token.charAt(i) > '9') {
        return false;
      }
    }
    return true;
  }

  private static JsonNode integer(String token) {
    BigInteger number = new BigInteger(token.replace("N", ""));
    if (number.bitLength() < Integer.SIZE) {
      return JSON.numberNode(number.intValue());
    }
    return number.bitLength() < Long.SIZE
        ? JSON.numberNode(number.longValue())
        : JSON.numberNode(number);
  }

  /** Returns whether the text ended in the middle of a value. */
  boolean isCut() {
    return cut;
  }

  /** Returns the error for a truncated text. */
  HistoryException cutOff(String what) {
    cut = true;
    return new HistoryException("the text ends inside of " + what);
  }
}
