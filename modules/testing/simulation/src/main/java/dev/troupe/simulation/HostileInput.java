package dev.troupe.simulation;

import java.time.Duration;
import java.util.List;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/**
 * Generates legal but awkward values for whatever a caller may choose: strings, counts, sizes and
 * durations. The code under test must either handle such a value correctly or reject it with a
 * clear error, and must keep serving other callers.
 *
 * <p>The static methods list the boundary values, for tests that try them all. An instance chooses
 * among them at random; see {@link Swarm#input}.
 */
public final class HostileInput {

  /** One character more than Jackson reads as a field name. */
  private static final int VERY_LONG = 50_001;

  /** Pekko's scheduler rejects longer delays. */
  private static final Duration PAST_SCHEDULER_LIMIT = Duration.ofDays(249);

  private static final List<String> STRINGS =
      List.of(
          "",
          " ",
          " padded ",
          "\0",
          "a\0b",
          "line\r\nbreak",
          "\uD800", // lone surrogates: UTF-8 turns both into "?"
          "\uDC00",
          "?",
          "\uFFFD",
          "\uFFFF",
          "\uFEFFa",
          "\uD83D\uDE00", // sorts before U+FFFF in UTF-16, after it in UTF-8
          "\u00E9", // the same letter, composed and decomposed
          "e\u0301",
          "\u202Ea",
          "a",
          "A",
          "a/",
          "a/b",
          "a|b",
          "a#b",
          "a:b",
          "a,b",
          "..",
          "../a",
          "$a",
          "*",
          "%",
          "%2F",
          "%s{}",
          "'\"\\",
          "<b>&",
          "null",
          "-1",
          "Aa", // equal hash codes
          "BB");

  private final RandomGenerator random;

  /** Creates a generator whose choices depend only on {@code random}. */
  public HostileInput(RandomGenerator random) {
    this.random = random;
  }

  /** Returns short strings that are empty, look alike, or contain separators or invalid UTF-16. */
  public static List<String> shortStrings() {
    return STRINGS;
  }

  /**
   * Returns strings just below, at and just past a length limit; one at the limit that takes three
   * bytes per character in UTF-8; and one of more than 50,000 characters.
   */
  public static List<String> longStrings(int maxLength) {
    return List.of(
        "x".repeat(Math.max(0, maxLength - 1)),
        "x".repeat(maxLength),
        "x".repeat(maxLength + 1),
        "\u20AC".repeat(maxLength),
        "x".repeat(VERY_LONG));
  }

  /**
   * Returns {@code count} distinct hierarchical keys, such as {@code app/settings/011/003/009}.
   * Keys that differ in so few digits collide in weak hash functions.
   */
  public static List<String> similarKeys(int count) {
    return IntStream.range(0, count)
        .mapToObj(
            i ->
                "app/settings/"
                    + digits(i / 400)
                    + "/"
                    + digits(i / 20 % 20)
                    + "/"
                    + digits(i % 20))
        .toList();
  }

  private static String digits(int number) {
    String text = Integer.toString(number);
    return "0".repeat(Math.max(0, 3 - text.length())) + text;
  }

  /** Returns sizes to allocate: 0, 1, and just below, at, just past and twice the limit. */
  public static List<Integer> sizes(int limit) {
    return LongStream.of(0, 1, limit - 1L, limit, limit + 1L, 2L * limit)
        .mapToObj(size -> Math.clamp(size, 0, Integer.MAX_VALUE))
        .toList();
  }

  /** Returns numbers to pass as arguments: those around zero and the limit, and the extremes. */
  public static List<Long> counts(long limit) {
    return List.of(
        -1L, 0L, 1L, limit - 1, limit, limit + 1, (long) Integer.MAX_VALUE, Long.MAX_VALUE);
  }

  /** Returns durations from zero to one that overflows a {@code long} of nanoseconds. */
  public static List<Duration> durations() {
    return List.of(
        Duration.ZERO,
        Duration.ofNanos(1),
        Duration.ofMillis(1),
        Duration.ofHours(1),
        PAST_SCHEDULER_LIMIT,
        Duration.ofDays(365),
        Duration.ofMillis(Long.MAX_VALUE));
  }

  /** Chooses one of the {@link #shortStrings}. */
  public String shortString() {
    return oneOf(STRINGS);
  }

  /** Chooses one of the {@link #shortStrings} or, one time in four, of the {@link #longStrings}. */
  public String string(int maxLength) {
    return oneOf(random.nextInt(4) == 0 ? longStrings(maxLength) : STRINGS);
  }

  /** Chooses one of the {@link #sizes}. */
  public int size(int limit) {
    return oneOf(sizes(limit));
  }

  /** Chooses one of the {@link #counts}. */
  public long count(long limit) {
    return oneOf(counts(limit));
  }

  /** Chooses one of the {@link #durations}. */
  public Duration duration() {
    return oneOf(durations());
  }

  /** Chooses one of the {@link #durations}, or a duration within a millisecond of the limit. */
  public Duration duration(Duration limit) {
    return random.nextBoolean() ? duration() : limit.plusMillis(random.nextInt(-1, 2));
  }

  private <T> T oneOf(List<T> values) {
    return values.get(random.nextInt(values.size()));
  }
}
