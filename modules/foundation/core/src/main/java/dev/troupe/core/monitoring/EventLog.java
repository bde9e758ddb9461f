package dev.troupe.core.monitoring;

import dev.troupe.core.node.MonotonicClock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.slf4j.event.Level;

/** Writes the sentences of {@code logs.txt}, at a limited rate. Thread-safe. */
final class EventLog {

  static final Duration WINDOW = Duration.ofMinutes(1);
  static final int MAX_PER_SUBJECT = 5;
  static final int MAX_PER_EVENT = 100;

  private static final Pattern PLACEHOLDER = Pattern.compile("\\{([a-z-]+)}");
  private static final Map<String, Rule> RULES = new LinkedHashMap<>();

  static {
    for (String[] row : Table.rows("logs.txt")) {
      RULES.put(row[0], new Rule(Level.valueOf(row[1]), Table.words(row[2]), row[3]));
    }
  }

  /** {@code subject} names the details that identify what the event is about. */
  private record Rule(Level level, List<String> subject, String sentence) {}

  /** The rate limit of one event. It stores only subjects that were logged, so it is bounded. */
  private static final class Limit {
    private final Map<List<String>, Integer> bySubject = new LinkedHashMap<>();
    private long windowEnd = Long.MIN_VALUE;
    private int lines;
    private long suppressed;

    boolean admits(List<String> subject, long now) {
      if (now >= windowEnd) {
        windowEnd = now + WINDOW.toNanos();
        bySubject.clear();
        lines = 0;
      }
      if (lines == MAX_PER_EVENT || bySubject.getOrDefault(subject, 0) == MAX_PER_SUBJECT) {
        suppressed++;
        return false;
      }
      lines++;
      bySubject.merge(subject, 1, Integer::sum);
      return true;
    }
  }

  private final MonotonicClock clock;
  private final LogSetup.Sink sink;
  private final Map<String, Limit> limits = new LinkedHashMap<>();

  EventLog(MonotonicClock clock, LogSetup.Sink sink) {
    this.clock = clock;
    this.sink = sink;
  }

  void write(String event, Details details) {
    write(event, details, null);
  }

  void write(String event, Details details, Throwable failure) {
    Rule rule = RULES.get(event);
    if (rule == null) {
      return;
    }
    var subject = new ArrayList<>(rule.subject().stream().map(details::text).toList());
    if (failure != null) {
      subject.add(failure.getClass().getName()); // An outage must not hide another kind of failure.
    }
    long suppressed;
    synchronized (limits) {
      Limit limit = limits.computeIfAbsent(event, first -> new Limit());
      if (!limit.admits(subject, clock.nanos())) {
        return;
      }
      suppressed = limit.suppressed;
      limit.suppressed = 0;
    }
    String line =
        PLACEHOLDER
            .matcher(rule.sentence())
            .replaceAll(name -> Matcher.quoteReplacement(details.text(name.group(1))));
    String note = suppressed == 0 ? "" : " (similar lines suppressed: " + suppressed + ")";
    sink.write(rule.level(), event, line + note, failure);
  }
}
