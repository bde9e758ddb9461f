package dev.troupe.management.api;

import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The path and query parameters of a request.
 *
 * @param parts the path parameters, by their names in the endpoint's template
 * @param query the query parameters, all of which the endpoint declares
 * @param idempotencyKey present only for an endpoint that reads it
 */
public record RequestParams(
    Map<String, String> parts, Map<String, String> query, Optional<String> idempotencyKey) {

  static final Pattern TIME = Pattern.compile("(\\d{1,9})(ms|s|m)");

  /** Creates a request without an idempotency key. */
  public RequestParams(Map<String, String> parts, Map<String, String> query) {
    this(parts, query, Optional.empty());
  }

  /** Returns a path parameter. */
  public String part(String name) {
    return parts.get(name);
  }

  /**
   * Returns a numeric path parameter.
   *
   * @throws BadRequest if it is not an integer
   */
  public long number(String name) {
    return number(name, part(name), Long.MIN_VALUE, Long.MAX_VALUE);
  }

  /** Returns a query parameter, if it was sent. */
  public Optional<String> query(String name) {
    return Optional.ofNullable(query.get(name));
  }

  /**
   * Returns a numeric query parameter.
   *
   * @param otherwise the default
   * @throws BadRequest if it is not an integer, or is out of range
   */
  public long number(String name, long min, long max, long otherwise) {
    return query(name).map(text -> number(name, text, min, max)).orElse(otherwise);
  }

  private static long number(String name, String text, long min, long max) {
    try {
      long value = Long.parseLong(text);
      if (value >= min && value <= max) {
        return value;
      }
    } catch (NumberFormatException e) {
      // reported below
    }
    throw new BadRequest(
        min == Long.MIN_VALUE
            ? "%s: a whole number, not '%s'".formatted(name, text)
            : "%s: a whole number from %d to %d, not '%s'".formatted(name, min, max, text));
  }

  /**
   * Returns a query parameter that is a duration: {@code 500ms}, {@code 5s}, {@code 2m}.
   *
   * @param otherwise the default
   * @throws BadRequest if it is not a duration
   */
  public Duration duration(String name, Duration otherwise) {
    return query(name).map(text -> duration(name, text)).orElse(otherwise);
  }

  private static Duration duration(String name, String text) {
    var time = TIME.matcher(text);
    if (!time.matches()) {
      throw new BadRequest(
          "%s: a time with its unit, as 500ms, 5s or 2m, not '%s'".formatted(name, text));
    }
    long number = Long.parseLong(time.group(1));
    return switch (time.group(2)) {
      case "ms" -> Duration.ofMillis(number);
      case "s" -> Duration.ofSeconds(number);
      default -> Duration.ofMinutes(number);
    };
  }

  /**
   * Returns a boolean query parameter, which defaults to {@code false}.
   *
   * @throws BadRequest if it is neither {@code true} nor {@code false}
   */
  public boolean flag(String name) {
    return flag(name, false);
  }

  /** Returns a boolean query parameter with the given default; see {@link #flag(String)}. */
  public boolean flag(String name, boolean otherwise) {
    return switch (query(name).orElse(Boolean.toString(otherwise))) {
      case "true" -> true;
      case "false" -> false;
      default ->
          throw new BadRequest("%s: true or false, not '%s'".formatted(name, query.get(name)));
    };
  }
}
