package dev.troupe.checkers.history;

import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Detects log lines that resemble operations but do not parse. Skipping one could change the
 * verdict.
 */
final class LookAlikes {
  private static final Pattern REMARK = LogLines.pattern("_*(#|;|//)");
  private static final Pattern MISSPELT =
      LogLines.pattern("_*([:-]_+)?\\d+_+:(?<type>[a-z]\\S*).*");
  private static final Pattern BEGUN = LogLines.pattern("_*([:-]_+)?\\d*_*(:[a-z]*)?");

  /** A number, a type and a function, with any separators. */
  private static final Pattern LIKELY =
      Pattern.compile(
          "\\p{N}[^\\p{L}\\p{N}]+(?<type>invoke|ok|fail|info|unknown)(?![\\w?!-])"
              + "[^\\p{L}\\p{N}]+(?<function>[a-z][\\w-]*)",
          Pattern.CASE_INSENSITIVE);

  private final Set<String> functions = new TreeSet<>();

  /** Records a function name that occurs in this history. */
  void know(String function) {
    functions.add(function);
  }

  /**
   * Returns whether the line is commented out or quoted, so that neither reading nor skipping it is
   * safe.
   */
  static boolean isRemark(String line) {
    return REMARK.matcher(line).lookingAt();
  }

  /**
   * Accepts only lines that are unrelated to operations.
   *
   * @param begin the position at which an operation would start
   * @param isCut whether this is the last line and has no line ending
   * @throws HistoryException for any other line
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
            "the line looks like an operation, but cannot be parsed: write it like 3 :invoke :write 5, or delete it if it is not an operation");
      }
    }
  }

  /** A word without a colon is weak evidence: logs are full of {@code INFO} and {@code 200 OK}. */
  private boolean isOperation(String line, Matcher likely) {
    char before = line.charAt(likely.start("type") - 1);
    return before == ':'
        || before == '\uff1a'
        || !likely.group("type").equalsIgnoreCase("info")
            && functions.contains(likely.group("function"));
  }
}
