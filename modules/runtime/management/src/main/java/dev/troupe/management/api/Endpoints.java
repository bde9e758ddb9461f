package dev.troupe.management.api;

import dev.troupe.core.access.AccessRole;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Collectors;

/** The routing table of one node. */
public final class Endpoints {

  /** The header that identifies a retried request. */
  public static final String IDEMPOTENCY_KEY = "Idempotency-Key";

  /**
   * The maximum size of a request body.
   *
   * @param bytes larger bodies are rejected before they are read
   * @param why explains the limit to the client
   */
  public record BodyLimit(long bytes, String why) {

    /** JSON may escape one byte of a string as six characters. */
    private static final long ESCAPED = 6;

    private static final long FRAME = 64 * 1024;

    /** The limit for bodies without user data. */
    public static final BodyLimit SMALL =
        new BodyLimit(FRAME, "this endpoint takes only a small body");

    /** Returns the limit for a body with several values, each limited by this setting. */
    public static BodyLimit ofValues(int count, long bytes, String key) {
      return ofTexts(
          count * bytes, "a value has at most %d bytes in UTF-8 (%s)".formatted(bytes, key));
    }

    /** Returns a limit that fits this many bytes of strings, however they are escaped. */
    public static BodyLimit ofTexts(long bytes, String why) {
      return new BodyLimit(ESCAPED * bytes + FRAME, why);
    }
  }

  /** A request whose method and URL match an endpoint. */
  public interface Call {

    /** Returns the size limit for its body. */
    BodyLimit limit();

    /** Returns the least role that may make it. */
    AccessRole role();

    /**
     * Executes the request. An invalid request results in an error response.
     *
     * @param key the header {@link #IDEMPOTENCY_KEY}, if it was sent
     */
    CompletionStage<Response> with(byte[] body, Optional<String> key);
  }

  private record Row<D>(
      Endpoint<D> endpoint, D endpoints, BodyLimit limit, InFlightRequests inFlight) {

    private Optional<Call> call(Target target) {
      return endpoint
          .match(target)
          .map(
              parts -> {
                var params = new RequestParams(parts, endpoint.renames().query(target.query()));
                checkQuery(params.query());
                return new Call() {
                  @Override
                  public BodyLimit limit() {
                    return limit;
                  }

                  @Override
                  public AccessRole role() {
                    return endpoint.role();
                  }

                  @Override
                  public CompletionStage<Response> with(byte[] body, Optional<String> key) {
                    return answer(params, body, key);
                  }
                };
              });
    }

    private void checkQuery(Map<String, String> query) {
      var known = endpoint.path().query().keySet();
      for (String name : query.keySet()) {
        if (!known.contains(name)) {
          throw new BadRequest(
              "%s: there is no such parameter here%s"
                  .formatted(
                      name,
                      known.isEmpty() ? "" : "; the parameters are " + String.join(", ", known)));
        }
      }
    }

    private CompletionStage<Response> answer(
        RequestParams params, byte[] body, Optional<String> key) {
      try {
        var said = endpoint.isKeyed() ? key : Optional.<String>empty();
        byte[] json = endpoint.renames().body(body);
        return inFlight
            .answer(said, () -> endpoint.answer(endpoints, params, json, key))
            .exceptionally(RequestFailed::responseTo);
      } catch (RequestFailed e) {
        return CompletableFuture.completedFuture(e.answer());
      }
    }
  }

  private final List<Row<?>> rows;

  private Endpoints(List<Row<?>> rows) {
    this.rows = rows;
  }

  /** Returns an empty table. */
  public static Endpoints none() {
    return new Endpoints(List.of());
  }

  /** Returns this table with more endpoints, which {@code endpoints} handles. */
  public <D> Endpoints with(List<Endpoint<D>> more, D endpoints) {
    return with(more, endpoints, BodyLimit.SMALL);
  }

  /** Adds endpoints with their own body limit. */
  public <D> Endpoints with(List<Endpoint<D>> more, D endpoints, BodyLimit limit) {
    var all = new ArrayList<>(rows);
    more.forEach(
        endpoint -> all.add(new Row<>(endpoint, endpoints, limit, new InFlightRequests())));
    return new Endpoints(List.copyOf(all));
  }

  /**
   * Routes a request.
   *
   * @param target the path and query, percent-encoded
   * @throws RequestFailed if no endpoint matches
   */
  public Call call(String method, String target) {
    var params = Target.parse(target);
    for (Row<?> row : rows) {
      if (row.endpoint().method().equals(method)) {
        var call = row.call(params);
        if (call.isPresent()) {
          return call.get();
        }
      }
    }
    var methods = methods(params);
    throw methods.isEmpty()
        ? new RequestFailed(404, "no such path; GET / lists all endpoints")
        : new RequestFailed(405, "use %s here".formatted(String.join(" or ", methods)));
  }

  /** Returns the declarations of its endpoints. */
  public List<Endpoint<?>> declared() {
    return rows.stream().<Endpoint<?>>map(Row::endpoint).toList();
  }

  /** Returns the methods that a path supports; empty if the path is unknown. */
  public List<String> methods(String target) {
    return methods(Target.parse(target));
  }

  private List<String> methods(Target target) {
    return rows.stream()
        .map(Row::endpoint)
        .filter(endpoint -> endpoint.match(target).isPresent())
        .map(Endpoint::method)
        .distinct()
        .sorted()
        .collect(Collectors.toList());
  }

  /** Routes and executes a request. An invalid request results in an error response. */
  public CompletionStage<Response> ask(String method, String target, byte[] body) {
    try {
      return call(method, target).with(body, Optional.empty());
    } catch (RequestFailed e) {
      return CompletableFuture.completedFuture(e.answer());
    }
  }
}
