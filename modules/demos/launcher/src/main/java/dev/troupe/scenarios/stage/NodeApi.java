package dev.troupe.scenarios.stage;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.harness.support.Tooling;
import java.time.Duration;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/**
 * Sends a user's requests to a node: over HTTP, or in the simulation directly to its endpoints.
 * Each request gets exactly one reply, on the world's event loop.
 */
@FunctionalInterface
public interface NodeApi {

  /** The default timeout of a request. */
  Duration TIMEOUT = Duration.ofSeconds(2);

  /**
   * A request.
   *
   * @param what a short name for the trace
   * @param method the HTTP method
   * @param path the path and query
   * @param body the request body, if any
   */
  record Question(
      String what, String method, String path, Optional<JsonNode> body, Duration timeout) {

    Question(String what, String method, String path, Optional<JsonNode> body) {
      this(what, method, path, body, TIMEOUT);
    }

    public Question within(Duration other) {
      return new Question(what, method, path, body, other);
    }

    public static Question get(String what, String path) {
      return new Question(what, "GET", path, Optional.empty());
    }

    public static Question put(String what, String path, JsonNode body) {
      return new Question(what, "PUT", path, Optional.of(body));
    }

    public static Question post(String what, String path, JsonNode body) {
      return new Question(what, "POST", path, Optional.of(body));
    }

    /** Returns a POST request without a body. */
    public static Question post(String what, String path) {
      return new Question(what, "POST", path, Optional.empty());
    }

    public static Question delete(String what, String path) {
      return new Question(what, "DELETE", path, Optional.empty());
    }

    /** Returns whether the request is free of side effects. */
    boolean isRead() {
      return method.equals("GET");
    }
  }

  /** The outcome of a request. */
  sealed interface Reply {

    /**
     * The node responded.
     *
     * @param status the HTTP status
     */
    record Answered(int status, JsonNode body) implements Reply {}

    /** The request never reached the node, so it had no effect. */
    record NotSent(String why) implements Reply {}

    /** The request was sent but got no response in time, so its outcome is unknown. */
    record Lost(String why) implements Reply {}

    /** Returns the body if the status is 200. */
    default Optional<JsonNode> found() {
      return with(200);
    }

    /** Returns the body if the status is one of these. */
    default Optional<JsonNode> with(int... statuses) {
      return this instanceof Answered(int status, JsonNode body)
              && IntStream.of(statuses).anyMatch(wanted -> wanted == status)
          ? Optional.of(body)
          : Optional.empty();
    }

    /**
     * Returns whether the request certainly had no effect and never will. 503 is a rejection; 504
     * and 500 can follow a completed request; 410 means that the outcome is no longer known.
     */
    default boolean didNothing() {
      return switch (this) {
        case Answered(int status, JsonNode body) ->
            status == 503 || status / 100 == 4 && status != 410;
        case NotSent notSent -> true;
        case Lost lost -> false;
      };
    }

    /** Returns a description for the history. */
    default String reason() {
      return switch (this) {
        case Answered(int status, JsonNode body) -> status + " " + body;
        case NotSent(String why) -> why;
        case Lost(String why) -> why;
      };
    }
  }

  /**
   * Sends a request.
   *
   * @param then receives the outcome once, within the request's timeout
   */
  void ask(String node, Question question, Consumer<Reply> then);

  /**
   * Returns the API for a scene.
   *
   * @param seed seeds a separate random stream for the latency of simulated requests
   */
  static NodeApi of(Scene scene, long seed) {
    return switch (scene.access()) {
      case Scene.Access.Http(var addresses) ->
          new HttpApi(scene.world(), addresses, Tooling.httpClient(TIMEOUT));
      case Scene.Access.Direct(var world, var endpoints) ->
          new SimulatedApi(world, endpoints, new SplittableRandom(~seed));
    };
  }
}
