package dev.troupe.node;

import dev.troupe.core.settings.SettingsException;
import dev.troupe.node.http.Api;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.http.javadsl.ConnectionContext;
import org.apache.pekko.http.javadsl.Http;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.japi.function.Function;

/** The socket on which a node serves its API, with or without TLS. */
record ApiServer(InetSocketAddress address, boolean tls) {

  /** Shorter than Pekko's 5 s timeout for that shutdown phase. */
  private static final Duration LAST_ANSWERS = Duration.ofSeconds(3);

  /**
   * Serves the API. It stops before the node leaves its cluster, and requests in flight are
   * completed.
   *
   * @throws SettingsException if the address cannot be bound
   */
  static ApiServer bind(
      ActorSystem<?> system,
      NodeSettings settings,
      Function<HttpRequest, CompletionStage<HttpResponse>> handler) {
    var plain =
        Http.get(system)
            .newServerAt(settings.httpHost(), settings.httpPort())
            .withSettings(Api.settings(system));
    var server =
        settings.tls().map(ConnectionContext::httpsServer).map(plain::enableHttps).orElse(plain);
    try {
      var binding = server.bind(handler).toCompletableFuture().join();
      binding.addToCoordinatedShutdown(LAST_ANSWERS, system);
      warning(settings, binding.localAddress().getAddress()).ifPresent(system.log()::warn);
      return new ApiServer(binding.localAddress(), settings.tls().isPresent());
    } catch (CompletionException e) {
      throw Addresses.http(settings, e);
    }
  }

  /** Returns what other hosts can do to an API on this address, if it lacks tokens or TLS. */
  static Optional<String> warning(NodeSettings settings, InetAddress bound) {
    if (bound.isLoopbackAddress()) {
      return Optional.empty();
    } else if (settings.tokens().isEmpty()) {
      return Optional.of(
          "The HTTP API listens on %s without authentication, so any client that reaches it can change all data and remove members. Set read-token-file, write-token-file and admin-token-file under troupe.node.http, or use host = 127.0.0.1"
              .formatted(settings.httpHost()));
    } else if (settings.tls().isEmpty()) {
      return Optional.of(
          "The HTTP API listens on %s without TLS, so its tokens can be read on the network. Set troupe.node.http.key-store"
              .formatted(settings.httpHost()));
    }
    return Optional.empty();
  }

  String url() {
    String host = address.getHostString();
    return "%s://%s:%d"
        .formatted(
            tls ? "https" : "http",
            host.contains(":") ? "[" + host + "]" : host,
            address.getPort());
  }
}
