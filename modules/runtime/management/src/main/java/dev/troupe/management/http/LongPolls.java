package dev.troupe.management.http;

import com.typesafe.config.Config;
import dev.troupe.management.api.Response;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.model.headers.Connection;
import org.apache.pekko.stream.javadsl.Source;

/**
 * Limits the requests that hold a connection while they wait: watches, change streams, and requests
 * with {@code wait} or {@code await}. A fifth of the server's connections stays free for all other
 * requests, such as health checks and lease renewals.
 */
final class LongPolls {

  private static final String MAX_CONNECTIONS = "pekko.http.server.max-connections";
  private static final Pattern TARGET = Pattern.compile("/changes(\\?.*)?|.*[?&]a?wait=.*");

  private final int limit;
  private final AtomicInteger waiting = new AtomicInteger();

  LongPolls(Config config) {
    limit = Math.max(1, (int) (config.getInt(MAX_CONNECTIONS) * 4L / 5));
  }

  static boolean matches(String target) {
    return TARGET.matcher(target).matches();
  }

  /** Serves a request that may wait, or returns nothing if too many are waiting. */
  Optional<CompletionStage<HttpResponse>> admit(Supplier<CompletionStage<HttpResponse>> serve) {
    if (waiting.getAndUpdate(count -> count < limit ? count + 1 : count) >= limit) {
      return Optional.empty();
    }
    try {
      return Optional.of(serve.get().whenComplete((done, failure) -> waiting.decrementAndGet()));
    } catch (RuntimeException e) {
      waiting.decrementAndGet();
      throw e;
    }
  }

  /** Counts the body of an admitted response for as long as it is being streamed. */
  <T> Source<T, ?> counted(Source<T, ?> body) {
    return body.watchTermination(
        (materialized, ended) -> {
          waiting.incrementAndGet();
          return ended.whenComplete((done, failure) -> waiting.decrementAndGet());
        });
  }

  /** The response closes the connection, because connections are what is scarce. */
  HttpResponse rejection() {
    String reason =
        "%d requests are already waiting on this node. Nothing was done. Retry later, use another node, or raise %s"
            .formatted(limit, MAX_CONNECTIONS);
    return EndpointServer.response(Response.error(429, reason))
        .addHeader(Connection.create("close"));
  }
}
