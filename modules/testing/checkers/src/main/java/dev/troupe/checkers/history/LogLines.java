package dev.troupe.checkers.history;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.NullNode;
import java.io.IOException;
import java.io.Reader;
import java.time.DateTimeException;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads the operations in Jepsen's log output, among other log lines:
 *
 * <pre>
 * INFO  jepsen.util - 3 :ok :cas [2 4]
 * INFO [2026-01-31 12:00:00,123] jepsen worker 0 - jepsen.util 0 :invoke :write 3
 * 2026-01-31 12:00:00,123{GMT} INFO [jepsen worker 0] jepsen.util: 0 :info :write 3 :timeout
 * 0 :invoke :read nil
 * </pre>
 *
 * Process and type are followed by function, value and error in EDN. An operation starts its line,
 * or follows Jepsen's name or another logger's prefix. A line that resembles an operation but
 * cannot be parsed is rejected, never skipped. Times come from the lines' timestamps, relative to
 * the first operation.
 */
final class LogLines implements Source {
  private static final String LOGGER = "jepsen.util";
  private static final String BLANK = "[\\s\\p{Z}\\p{Cf}]";
  private static final String TYPE = "(?<type>invoke|ok|fail|info|unknown)(?=_|$)";

  private static final Pattern OPERATION =
      pattern("_*([:-]_+)?(?<process>\\d+|:[a-z][\\w-]*(?=_+:\\w+_+:))(_*:|_+(?=\\w+_+:))" + TYPE);
  private static final Pattern ELSEWHERE =
      pattern("(^\\d+:|_)(?<process>\\d+)_+:" + TYPE + "(?=_+:[a-z])");
  private static final Pattern DATE =
      Pattern.compile("(\\d{4}-\\d\\d-\\d\\d)[ T](\\d\\d:\\d\\d:\\d\\d)[,.](\\d{3})");

  private final Text text;
  private final Matcher operation = OPERATION.matcher("");
  private final Matcher elsewhere = ELSEWHERE.matcher("");
  private final Matcher another = ELSEWHERE.matcher("");
  private final LookAlikes lookAlikes = new LookAlikes();
  private long began = Long.MIN_VALUE;
  private boolean eachHasValue = true;

  LogLines(Reader in) {
    this.text = new Text(in);
  }

  /** Compiles a pattern in which an underscore stands for whitespace. */
  static Pattern pattern(String text) {
    return Pattern.compile(text.replace("_", BLANK), Pattern.CASE_INSENSITIVE);
  }

  @Override
  public void read(HistoryBuilder into) throws IOException {
    while (!text.isOver()) {
      String line = text.nextLine();
      int logger = line.indexOf(LOGGER);
      int begin = logger < 0 ? 0 : logger + LOGGER.length();
      Matcher found = operation.reset(line).region(begin, line.length());
      if (!found.lookingAt()) {
        found = elsewhere.reset(line);
        if (LookAlikes.isRemark(line) || !found.find()) {
          lookAlikes.refuse(line, begin, text.isCut());
          into.skipOther();
          continue;
        }
      }
      String process = found.group("process");
      if (process.startsWith(":")) {
        Jepsen.checkNemesis(process);
        into.skipNemesis(OptionalLong.empty());
      } else {
        into.add(parsed(line, found), text.line());
      }
    }
  }

  @Override
  public int line() {
    return text.line();
  }

  @Override
  public boolean isCut() {
    return text.isCut();
  }

  private HistoryBuilder.Parsed parsed(String line, Matcher found) throws IOException {
    Operation.Type type = Jepsen.type(found.group("type"));
    String rest = line.substring(found.end()).strip();
    if (another.reset(rest).find()) {
      throw new HistoryException("more than one operation: put each on a line of its own");
    }
    EdnParser values = new EdnParser(new Text(rest));
    if (values.peek() == Text.END) {
      throw new HistoryException(
          "no function after :%s. A line looks like 3 :invoke :write 5"
              .formatted(found.group("type")));
    }
    JsonNode function = next(values);
    if (!function.isTextual() && !function.isNull()) {
      throw new HistoryException(
          "the function must be a keyword as :read but is %s".formatted(function));
    }
    lookAlikes.know(function.asText());
    JsonNode value = NullNode.getInstance();
    String error;
    try {
      refuseCutValue(values);
      value = next(values);
      error = Jepsen.error(next(values));
      if (values.peek() != Text.END || type == Operation.Type.INVOKE && !error.isEmpty()) {
        throw new HistoryException("several values: a text needs quotes, a list [ ]");
      }
    } catch (HistoryException e) {
      if (type == Operation.Type.INVOKE || type == Operation.Type.OK) {
        throw e;
      }
      // The error of a failed or unknown call is free text, and often not EDN.
      error = rest;
    }
    return new HistoryBuilder.Parsed(
        OptionalLong.empty(),
        time(line.substring(0, found.start("process"))),
        OptionalInt.of(process(found.group("process"))),
        type,
        Optional.ofNullable(function.textValue()),
        value,
        error);
  }

  /** If all other lines have a value, a last line without one was truncated. */
  private void refuseCutValue(EdnParser values) throws IOException {
    if (values.peek() == Text.END) {
      if (eachHasValue && text.isCut() && text.line() > 1) {
        throw new HistoryException("an operation that ends before its value");
      }
      eachHasValue = false;
    }
  }

  private static JsonNode next(EdnParser values) throws IOException {
    return values.peek() == Text.END ? NullNode.getInstance() : values.next();
  }

  private static int process(String digits) {
    try {
      return Integer.parseInt(digits);
    } catch (NumberFormatException e) {
      throw new HistoryException(
          "process %s must be at most %d".formatted(digits, Integer.MAX_VALUE), e);
    }
  }

  /** Returns the nanoseconds since the first operation with a timestamp. */
  private OptionalLong time(String before) {
    Matcher date = DATE.matcher(before);
    if (!date.find()) {
      return OptionalLong.empty();
    }
    long millis;
    try {
      millis =
          LocalDateTime.parse(date.group(1) + "T" + date.group(2) + "." + date.group(3))
              .toInstant(ZoneOffset.UTC)
              .toEpochMilli();
    } catch (DateTimeException e) {
      return OptionalLong.empty();
    }
    if (began == Long.MIN_VALUE) {
      began = millis;
    }
    return OptionalLong.of((millis - began) * 1_000_000);
  }
}
