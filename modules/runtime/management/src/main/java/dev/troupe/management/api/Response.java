package dev.troupe.management.api;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The response to a client.
 *
 * @param status the HTTP status: below 300, done; 4xx and 503, nothing was done; 504, unknown
 *     outcome
 * @param body an ordered map of names and values, a list, or a {@link Page}
 */
public record Response(int status, Object body) {
  /** Follows the reason for an unknown outcome. */
  public static final String UNKNOWN =
      ": the request may have been applied, or may still be. A retry may be applied again, unless both attempts have the same Idempotency-Key, id or sequence number, or acquire a lock with reentrant=false";

  /**
   * A body that is not JSON.
   *
   * @param type the HTTP content type
   */
  public record Page(String type, byte[] content) {}

  /** Creates a response from alternating names and values. */
  public static Response of(int status, Object... namesAndValues) {
    return new Response(status, object(namesAndValues));
  }

  /** Creates a response with a record's fields, in snake case. */
  public static Response of(int status, Record body) {
    return new Response(status, Json.object(body));
  }

  public static Response ok(Record body) {
    return of(200, body);
  }

  public static Response ok(List<? extends Record> body) {
    return new Response(200, body.stream().map(Json::object).toList());
  }

  public static Response error(int status, String message) {
    return status == 504
        ? of(status, "outcome", "unknown", "error", message)
        : of(status, "error", message);
  }

  /**
   * Creates the response for an unknown outcome, with advice that holds for every endpoint.
   *
   * @param reason why it is unknown
   */
  public static Response unknown(String reason) {
    return error(504, reason + UNKNOWN);
  }

  /** Returns this response with one more field. */
  public Response with(String name, Object value) {
    var fields = new LinkedHashMap<>(fields());
    fields.put(name, value);
    return new Response(status, fields);
  }

  /** Returns the body's fields, or an empty map if it is not an object. */
  @SuppressWarnings("unchecked")
  public Map<String, Object> fields() {
    return body instanceof Map<?, ?> map ? (Map<String, Object>) map : Map.of();
  }

  /** Creates an ordered object from alternating names and values. */
  public static Map<String, Object> object(Object... namesAndValues) {
    var object = new LinkedHashMap<String, Object>();
    for (int i = 0; i < namesAndValues.length; i += 2) {
      object.put((String) namesAndValues[i], namesAndValues[i + 1]);
    }
    return object;
  }
}
