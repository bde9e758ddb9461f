package dev.troupe.checkers.linear;

import dev.troupe.checkers.form.Keys;
import dev.troupe.checkers.form.Values;
import dev.troupe.checkers.history.Call;
import dev.troupe.checkers.history.History;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * Counts concurrent calls. A history without any cannot test concurrency.
 *
 * <p>A call lasts from its invocation until its process learns the outcome, or until the end of the
 * history. Failed calls are ignored, because they neither changed nor observed anything.
 *
 * @param keys the counts for each key, in order of first use; the key is {@code ""} if the
 *     operations have none
 */
public record Overlaps(Map<String, OfKey> keys) {

  /**
   * The counts for one key.
   *
   * @param operations the calls that took effect or may have
   * @param pairs the pairs of those calls that overlapped in time
   */
  public record OfKey(int operations, long pairs) {}

  public Overlaps {
    keys = Collections.unmodifiableMap(new LinkedHashMap<>(keys));
  }

  /** Counts by the keys in the values: {@code [key value]} or {@code {"key":…,"value":…}}. */
  public static Overlaps of(History history) {
    return of(Keys.split(history.calls()));
  }

  /**
   * Counts by the keys that a function extracts.
   *
   * @param key returns a call's key, or empty to ignore the call
   */
  public static Overlaps of(History history, Function<Call, Optional<String>> key) {
    Map<String, List<Call>> calls = new LinkedHashMap<>();
    for (Call call : history.calls()) {
      key.apply(call)
          .ifPresent(name -> calls.computeIfAbsent(name, any -> new ArrayList<>()).add(call));
    }
    return of(calls);
  }

  static Overlaps of(Map<String, List<Call>> calls) {
    Map<String, OfKey> keys = new LinkedHashMap<>();
    calls.forEach(
        (key, all) -> {
          List<Call> some = all.stream().filter(Values::possible).toList();
          if (!some.isEmpty()) {
            keys.put(key, new OfKey(some.size(), pairs(some)));
          }
        });
    return new Overlaps(keys);
  }

  /** Returns the number of operations on all keys. */
  public int operations() {
    return keys.values().stream().mapToInt(OfKey::operations).sum();
  }

  /** Returns the number of overlapping pairs on all keys. */
  public long pairs() {
    return keys.values().stream().mapToLong(OfKey::pairs).sum();
  }

  /** Returns a summary such as {@code 812 operations on 5 keys, 1,930 overlapping pairs}. */
  public String words() {
    return count(operations(), "operation")
        + (keys.size() > 1 ? " on " + count(keys.size(), "key") : "")
        + ", "
        + (pairs() == 0 ? "none overlapped" : count(pairs(), "overlapping pair"));
  }

  private static String count(long number, String what) {
    return String.format(Locale.ROOT, "%,d %s%s", number, what, number == 1 ? "" : "s");
  }

  private static long pairs(List<Call> calls) {
    // Even: an invocation; odd: a completion. An invocation overlaps all pending calls.
    long[] events = new long[2 * calls.size()];
    for (int i = 0; i < calls.size(); i++) {
      Call call = calls.get(i);
      events[2 * i] = call.invocation().index() << 1;
      events[2 * i + 1] = call.completion().map(end -> end.index() << 1 | 1).orElse(Long.MAX_VALUE);
    }
    Arrays.sort(events);
    long pairs = 0;
    long open = 0;
    for (long event : events) {
      if ((event & 1) == 0) {
        pairs += open++;
      } else {
        open--;
      }
    }
    return pairs;
  }
}
