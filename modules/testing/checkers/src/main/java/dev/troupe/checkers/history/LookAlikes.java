package dev.troupe.checkers.history;

import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Finds lines of a log that look like operations and are none: whoever skipped one would misjudge.
 */
final class LookAlikes {
  private static final Pattern REMARK = LogLines.pattern("_*(#|;|//)");
  private static final Pattern MISSPELT =
      LogLines.pattern("_*([:-]_+)?\\d+_+:(?<type>[a-z]\\S*).*");
  private static final Pattern BEGUN = LogLines.pattern("_*([:-]_+)?\\d*_*(:[a-z]*)?");

  /** A number, a type and a function, whatever stands between them. */
  private static final Pattern LIKELY =
      Pattern.compile(
          "\\p{N}[^\\p{L}\\p{N}]+(?<type>invoke|ok|fail|info|unknown)(?![\\w?!-])"
              + "[^\\p{L}\\p{N}]+(?<function>[a-z][\\w-]*)",
          Pattern.CASE_INSENSITIVE);

  private final Set<String> functions = new TreeSet<>();

  /** Remembers a function of this history. */
  void know(String function) {
    functions.add(function);
  }

  /** Whether somebody took a line out, or quotes it: neither reading it nor skipping it is safe. */
  static boolean isRemark(String line) {
    return REMARK.matcher(line).lookingAt();
  }

  /**
   * Lets lines pass that have nothing to do with operations.
   *
   * @param begin where an operation would begin
   * @param isCut whether the text ends with this line, and the line does not
   * @throws HistoryException for any other
   */
  void refuse(String line, int begin, boolean isCut) {
    Matcher misspelt = MISSPELT.matcher(line).region(begin, line.length());
    if (misspelt.matches()) {
      Jepsen.type(misspelt.group("type"));
    }
    if (isCut && BEGUN.matcher(line).region(begin, line.length()).matches()) {
      throw new HistoryException("an operation that ends before its function");
    }
    Matcher likely = LIKELY.matcher(line);
    while (likely.find()) {
      if (isOperation(line, likely)) {
        throw new HistoryException(
            "it looks like an operation, but those are written 3 :invoke :write 5: delete it if it is none");
      }
    }
  }

  /** A word without a colon says little: {@code INFO} is in most lines, {@code 200 OK} in many. */
  private boolean isOperation(String line, Matcher likely) {
    char before = line.charAt(likely.start("type") - 1);
    return before == ':'
        || before == '\uff1a'
        || !likely.group("type").equalsIgnoreCase("info")
            && functions.contains(likely.group("function"));
  }
}
