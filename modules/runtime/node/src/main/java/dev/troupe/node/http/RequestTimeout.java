package dev.troupe.node.http;

import com.typesafe.config.Config;
import dev.troupe.core.settings.Keys;
import dev.troupe.management.api.Response;
import dev.troupe.node.endpoints.GroupEndpoints;
import dev.troupe.resilience.deadline.Deadline;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.model.headers.Connection;
import org.apache.pekko.http.javadsl.model.headers.TimeoutAccess;

/**
 * The server's request timeout. The handlers' own timeouts must be shorter, because a handler can
 * report a more precise outcome.
 */
public final class RequestTimeout {

  private static final String KEY = "pekko.http.server.request-timeout";

  /** A handler waits one second longer than its backend, and the response may take another. */
  private static final Duration GRACE = Duration.ofSeconds(2);

  private final ActorSystem<?> system;

  RequestTimeout(ActorSystem<?> system) {
    this.system = system;
  }

  /**
   * Checks that the node's own handlers time out before the server does.
   *
   * @throws dev.troupe.core.settings.SettingsException if a timeout is too long; it names the key
   */
  public static void check(Config config) {
    for (String key :
        List.of("troupe.paxos.timeout", "troupe.registers.timeout", "troupe.store.timeout")) {
      check(config, key);
    }
  }

  /** Checks the same for a handler whose backend has the timeout {@code key}. */
  public static void check(Config config, String key) {
    var keys = new Keys(config);
    Duration limit = keys.duration(KEY, GroupEndpoints.LONGEST.plus(GRACE));
    Duration most = limit.minus(GRACE);
    if (keys.duration(key, Duration.ofMillis(1)).compareTo(most) > 0) {
      throw keys.refuse(
          key,
          "make it at most %d ms, or raise %s = %d ms: it is to be %d ms longer"
              .formatted(most.toMillis(), KEY, limit.toMillis(), GRACE.toMillis()));
    }
  }

  /**
   * Sets the response to a timeout, and applies the deadline that a client sends as {@code
   * grpc-timeout: 1500m} if it is the earlier one.
   *
   * @return the rejection if that deadline is malformed or has passed
   */
  Optional<Response> start(HttpRequest request) {
    var timer = request.getHeader(TimeoutAccess.class).map(TimeoutAccess::timeoutAccess);
    timer.ifPresent(it -> it.updateHandler(late -> timedOut()));
    var header = request.getHeader(Deadline.HEADER);
    if (header.isEmpty()) {
      return Optional.empty();
    }
    Duration left;
    try {
      left = Deadline.parse(system, header.get().value()).left();
    } catch (IllegalArgumentException e) {
      return Optional.of(Response.error(400, e.getMessage()));
    }
    if (left.isZero()) {
      return Optional.of(
          Response.error(503, "%s has passed: nothing was done".formatted(Deadline.HEADER)));
    }
    timer
        .filter(it -> left.compareTo(Duration.ofNanos(it.getTimeout().toNanos())) < 0)
        .ifPresent(it -> it.updateTimeout(left));
    return Optional.empty();
  }

  /** Pekko's default of 503 would claim that nothing was done. */
  private static HttpResponse timedOut() {
    var close = Connection.create("close"); // Pekko closes it without saying so
    return Api.response(Response.unknown("this node did not answer in time")).addHeader(close);
  }
}
