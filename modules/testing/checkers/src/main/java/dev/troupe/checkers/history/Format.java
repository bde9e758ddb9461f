package dev.troupe.checkers.history;

import java.util.Locale;

/** The text formats of a history. */
public enum Format {
  /** JSON objects, one per operation: one per line, as Troupe writes them, or in one array. */
  JSON("JSON objects: {\"process\":3,\"type\":\"invoke\",\"f\":\"write\",\"value\":5}"),
  /** Jepsen's {@code history.edn}: one map per operation, optionally in one vector. */
  EDN("Jepsen's maps: {:process 3, :type :invoke, :f :write, :value 5}"),
  /** Jepsen's log output: one operation per line, among other log lines. */
  LOG("Jepsen's log lines: ... jepsen.util - 3 :invoke :write 5, or the part after the dash");

  private final String looks;

  Format(String looks) {
    this.looks = looks;
  }

  /** Returns the name used on the command line: {@code json}, {@code edn} or {@code log}. */
  public String label() {
    return name().toLowerCase(Locale.ROOT);
  }

  /** Returns a description of the format for error messages. */
  public String looks() {
    return looks;
  }

  /**
   * Detects the format from the content, because file names are unreliable. An object whose first
   * key is quoted is JSON; a map, a record or a list of them is EDN; anything else is a log.
   *
   * @param head the first characters of the text
   */
  static Format of(String head) {
    int first = content(head, 0);
    if (at(head, first) == '[' || at(head, first) == '(') {
      int inner = content(head, first + 1);
      return "{#])\0".indexOf(at(head, inner)) >= 0 ? ofMap(head, inner) : LOG;
    }
    return at(head, first) == '{' || at(head, first) == '#' ? ofMap(head, first) : LOG;
  }

  private static Format ofMap(String head, int begin) {
    return at(head, begin) == '{' && at(head, content(head, begin + 1)) == '"' ? JSON : EDN;
  }

  /** Returns the first position at or after {@code from} that is not whitespace or a comment. */
  private static int content(String head, int from) {
    int at = from;
    while (at < head.length()) {
      if (isComment(head, at)) {
        while (at < head.length() && head.charAt(at) != '\n' && head.charAt(at) != '\r') {
          at++;
        }
      } else if (Text.isBlank(head.charAt(at))) {
        at++;
      } else {
        break;
      }
    }
    return at;
  }

  private static boolean isComment(String head, int at) {
    return head.startsWith(";", at) || head.startsWith("//", at) || head.startsWith("# ", at);
  }

  private static char at(String head, int place) {
    return place < head.length() ? head.charAt(place) : 0;
  }
}
