package dev.troupe.management.api;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * What an endpoint does with the header that marks a request as a retry, as specified by
 * draft-ietf-httpapi-idempotency-key-header: {@code Idempotency-Key: "8e03978e-40d5-43e8"}.
 */
sealed interface IdempotencyKey {

  /** A structured field string (RFC 8941), with parameters that are ignored. */
  Pattern QUOTED = Pattern.compile("\"((?:[ !#-\\[\\]-~]|\\\\[\"\\\\])++)\"(?: *;.*)?");

  /** The header is accepted, because a retry is safe without it. */
  record NotNeeded() implements IdempotencyKey {}

  /**
   * The header is rejected, because a retry would be applied again.
   *
   * @param remedy what the client should do instead
   * @param unlessParameter a query parameter that makes a retry safe, and the header acceptable
   */
  record Unsupported(String remedy, Optional<String> unlessParameter) implements IdempotencyKey {}

  /**
   * The key stands for fields of the body.
   *
   * @param fields the first is set to the key; any other is a sequence number and is set to 1
   */
  record InBody(List<String> fields) implements IdempotencyKey {}

  /**
   * The handler gets the key from {@link RequestParams#idempotencyKey}.
   *
   * @param acceptsAnyText whether a malformed header is a key too, instead of an error
   */
  record ForHandler(boolean acceptsAnyText) implements IdempotencyKey {
    Optional<String> keyIn(String header) {
      return acceptsAnyText && !QUOTED.matcher(header.strip()).matches()
          ? Optional.of(header.strip()).filter(it -> !it.isEmpty() && !it.equals("\"\""))
          : Optional.of(parseLeniently(header));
    }
  }

  /**
   * Returns the key in a header.
   *
   * @throws BadRequest if the header is not one quoted string
   */
  static String parse(String header) {
    var quoted = QUOTED.matcher(header.strip());
    if (!quoted.matches()) {
      throw new BadRequest(
          "%s: expected one string in quotes, such as \"8e03978e-40d5-43e8\", not %s"
              .formatted(Endpoints.IDEMPOTENCY_KEY, header));
    }
    return quoted.group(1).replaceAll("\\\\(.)", "$1");
  }

  /** Like {@link #parse}, but also accepts a key without quotes, which many clients send. */
  static String parseLeniently(String header) {
    return header.strip().matches("[\\w.:/+=-]+") ? header.strip() : parse(header);
  }
}
