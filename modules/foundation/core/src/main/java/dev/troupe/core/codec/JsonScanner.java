package dev.troupe.core.codec;

/** Finds the boundaries of elements in JSON text, without parsing them. */
final class JsonScanner {
  private JsonScanner() {}

  /** Whether this character can follow an element of an array or an entry of an object. */
  static boolean isDelimiter(char c) {
    return c == ',' || c == '}' || c == ']';
  }

  /**
   * Returns the position of the delimiter after the element or entry that begins at {@code start},
   * or {@code limit} if there is none before that.
   *
   * @throws IllegalArgumentException if its brackets are nested deeper than {@code maxDepth}
   */
  static int endOfElement(String json, int start, int limit, int maxDepth) {
    int depth = 0;
    boolean isInString = false;
    for (int at = start; at < limit; at++) {
      char c = json.charAt(at);
      if (isInString) {
        at += c == '\\' ? 1 : 0;
        isInString = c != '"';
      } else if (c == '"') {
        isInString = true;
      } else if (depth == 0 && isDelimiter(c)) {
        return at;
      } else if (c == '}' || c == ']') {
        depth--;
      } else if ((c == '{' || c == '[') && ++depth > maxDepth) {
        throw new IllegalArgumentException("the JSON is nested too deeply");
      }
    }
    return limit;
  }
}
