package dev.troupe.node.http;

import dev.troupe.core.TroupeVersion;
import dev.troupe.core.access.Tokens;
import dev.troupe.core.monitoring.Monitoring;
import dev.troupe.core.node.NodeContext;
import dev.troupe.management.SystemEndpoints;
import dev.troupe.management.api.Endpoint;
import dev.troupe.management.api.Endpoints;
import dev.troupe.management.api.OpenApi;
import dev.troupe.management.api.Response;
import dev.troupe.management.http.EndpointServer;
import dev.troupe.management.http.IndexEndpoints;
import dev.troupe.management.http.MetricsEndpoint;
import dev.troupe.management.http.RouteAccess;
import dev.troupe.node.endpoints.EndpointSettings;
import dev.troupe.node.endpoints.NodeEndpoints;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.http.javadsl.model.HttpHeader;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.model.headers.Host;
import org.apache.pekko.http.javadsl.settings.ServerSettings;
import org.apache.pekko.japi.function.Function;

/** Serves a node's endpoints over HTTP. */
public final class Api {

  private static final Host ANY_HOST = Host.create("localhost");

  private Api() {}

  /** Returns the server settings that the API needs. */
  public static ServerSettings settings(ActorSystem<?> system) {
    var settings = ServerSettings.create(system.settings().config());
    // Some load balancers probe without a host, which Pekko would answer with 400.
    Host host = settings.getDefaultHostHeader();
    return settings
        .withDefaultHostHeader(host.host().isEmpty() ? ANY_HOST : host)
        .withRawRequestUriHeader(true)
        .withParsingErrorHandler(UnreadableRequest.class.getName());
  }

  /** Returns the endpoints that every node has. */
  public static Endpoints endpoints(
      ActorSystem<?> system, NodeContext node, EndpointSettings settings, Tokens tokens) {
    var endpoints =
        NodeEndpoints.of(system, node, settings)
            .with(ClusterEndpoints.ENDPOINTS, new ClusterEndpoints(system, node, settings))
            .with(MetricsEndpoint.ENDPOINTS, new MetricsEndpoint(Monitoring.get(system).meters()))
            .with(
                IndexEndpoints.ENDPOINTS,
                new IndexEndpoints(node.id(), TroupeVersion.NUMBER, Api::declared, "/"));
    return SystemEndpoints.addTo(endpoints, system, !tokens.isEmpty());
  }

  /** Returns the endpoints of all roles. */
  public static List<Endpoint<?>> declared() {
    Stream<Endpoint<?>> own =
        Stream.of(IndexEndpoints.ENDPOINTS, ClusterEndpoints.ENDPOINTS, MetricsEndpoint.ENDPOINTS)
            .flatMap(List::stream);
    return Stream.of(own, NodeEndpoints.declared(), SystemEndpoints.declared())
        .flatMap(it -> it)
        .toList();
  }

  /** Returns a one-line summary of each endpoint. */
  public static List<String> listed() {
    return declared().stream().map(Object::toString).toList();
  }

  /** Returns the response to {@code GET /openapi.json}. */
  public static Response openApi() {
    return new Response(200, OpenApi.of(declared(), TroupeVersion.NUMBER, "/"));
  }

  /** A plain function, because {@link Endpoints} routes, and Pekko's directives only add cost. */
  public static Function<HttpRequest, CompletionStage<HttpResponse>> handler(
      ActorSystem<?> system, Endpoints endpoints, Tokens tokens) {
    var server =
        new EndpointServer(
            system, endpoints, new RouteAccess(tokens, RouteAccess.Anonymous.ALL, true));
    // The prefix under which Pekko Management serves the same rows is accepted too.
    return request -> server.answer(request, target(request).replaceFirst("^/troupe/", "/"));
  }

  private static String target(HttpRequest request) {
    return request
        .getHeader("Raw-Request-URI")
        .map(HttpHeader::value)
        .orElseThrow(
            () ->
                new IllegalStateException(
                    "the request has no Raw-Request-URI header, so it cannot be routed: bind the server with raw-request-uri-header on (withRawRequestUriHeader)"));
  }
}
