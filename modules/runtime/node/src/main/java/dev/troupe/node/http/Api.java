package dev.troupe.node.http;

import dev.troupe.core.node.NodeContext;
import dev.troupe.core.node.NodeId;
import dev.troupe.node.api.BadRequest;
import dev.troupe.node.api.Endpoint;
import dev.troupe.node.api.Endpoints;
import dev.troupe.node.api.Endpoints.Call;
import dev.troupe.node.api.Json;
import dev.troupe.node.api.Response;
import dev.troupe.node.endpoints.EndpointSettings;
import dev.troupe.node.endpoints.NodeEndpoints;
import dev.troupe.node.metrics.Metrics;
import dev.troupe.resilience.Guard;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.http.javadsl.model.ContentTypes;
import org.apache.pekko.http.javadsl.model.HttpHeader;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.model.headers.RawHeader;
import org.apache.pekko.http.javadsl.server.Directives;
import org.apache.pekko.http.javadsl.server.Route;
import org.apache.pekko.http.javadsl.settings.ServerSettings;
import org.apache.pekko.http.javadsl.unmarshalling.Unmarshaller;
import org.apache.pekko.http.scaladsl.model.EntityStreamSizeException;

/** Serves a node's endpoints over HTTP. */
public final class Api {

  private static final List<Endpoint<NodeId>> INDEX =
      List.of(
          Endpoint.get(
              "/",
              (self, params) ->
                  CompletableFuture.completedFuture(
                      Response.of(200, "node", self.name(), "paths", listed()))));

  private final ActorSystem<?> system;
  private final Endpoints endpoints;
  private final LongPolls longPolls;

  private Api(ActorSystem<?> system, Endpoints endpoints) {
    this.system = system;
    this.endpoints = endpoints;
    this.longPolls = new LongPolls(system.settings().config());
  }

  /** Returns the server settings that the API needs. */
  public static ServerSettings settings(ActorSystem<?> system) {
    return ServerSettings.create(system.settings().config())
        .withRawRequestUriHeader(true)
        .withParsingErrorHandler(UnreadableRequest.class.getName());
  }

  /** Returns the node's API. */
  public static Route routes(
      ActorSystem<?> system, NodeContext node, EndpointSettings settings, Metrics metrics) {
    var endpoints =
        NodeEndpoints.of(system, node, settings)
            .with(ClusterEndpoints.ENDPOINTS, new ClusterEndpoints(system, node, settings, metrics))
            .with(INDEX, node.id());
    return route(system, endpoints);
  }

  /** Lists the routes of all roles. */
  public static List<String> listed() {
    return Stream.of(
            INDEX.stream().map(Object::toString),
            ClusterEndpoints.ENDPOINTS.stream().map(Object::toString),
            NodeEndpoints.listed().stream())
        .flatMap(Function.identity())
        .toList();
  }

  static Route route(ActorSystem<?> system, Endpoints endpoints) {
    Route all = Directives.handle(new Api(system, endpoints)::answer);
    return RequestTimeout.told(ClientDeadline.heeded(system, all));
  }

  private CompletionStage<HttpResponse> answer(HttpRequest request) {
    String target =
        request
            .getHeader("Raw-Request-URI")
            .map(HttpHeader::value)
            .orElseThrow(
                () ->
                    new IllegalStateException(
                        "the request has no Raw-Request-URI header, so it cannot be routed: bind the server with raw-request-uri-header on (withRawRequestUriHeader)"));
    var stranger = otherOrigin(request);
    if (stranger.isPresent()) {
      request.discardEntityBytes(system);
      return CompletableFuture.completedFuture(
          response(
              Response.error(
                  403, "cross-origin requests from %s are not allowed".formatted(stranger.get()))));
    }
    if (!LongPolls.matches(target)) {
      return serve(request, target);
    }
    return longPolls
        .admit(
            () ->
                ChangeStream.of(system, endpoints, longPolls, request, target)
                    .orElseGet(() -> serve(request, target)))
        .orElseGet(
            () -> {
              request.discardEntityBytes(system);
              return CompletableFuture.completedFuture(longPolls.rejection());
            });
  }

  private CompletionStage<HttpResponse> serve(HttpRequest request, String target) {
    String method = request.method().name();
    Call call;
    try {
      call = endpoints.call(method, target);
    } catch (BadRequest e) {
      request.discardEntityBytes(system);
      return CompletableFuture.completedFuture(refused(e, target));
    }
    return Unmarshaller.entityToByteArray()
        .unmarshal(request.entity().withSizeLimit(call.limit().bytes()), system)
        .thenCompose(body -> call.with(body, idempotencyKey(request)))
        .exceptionally(failure -> failed(call, method, target, failure))
        .thenApply(Api::response);
  }

  /** Returns the origin of a cross-origin request. Only browsers send that header. */
  private static Optional<String> otherOrigin(HttpRequest request) {
    String host = request.getHeader("Host").map(HttpHeader::value).orElse("");
    return request
        .getHeader("Origin")
        .map(HttpHeader::value)
        .filter(origin -> !origin.replaceFirst("^https?://", "").equals(host));
  }

  /** Repeated headers are joined, which makes the key invalid. */
  private static Optional<String> idempotencyKey(HttpRequest request) {
    return StreamSupport.stream(request.getHeaders().spliterator(), false)
        .filter(header -> header.is(Endpoints.IDEMPOTENCY_KEY.toLowerCase(Locale.ROOT)))
        .map(HttpHeader::value)
        .reduce((one, other) -> one + ", " + other);
  }

  private HttpResponse refused(BadRequest reason, String target) {
    var response = response(reason.answer());
    return reason.answer().status() == 405
        ? response.addHeader(
            RawHeader.create("Allow", String.join(", ", endpoints.methods(target))))
        : response;
  }

  private Response failed(Call call, String method, String target, Throwable failure) {
    Throwable cause = Guard.cause(failure);
    if (cause instanceof EntityStreamSizeException) {
      var limit = call.limit();
      return Response.error(
          413, "the body: at most %d bytes here; %s".formatted(limit.bytes(), limit.why()));
    }
    system.log().error("{} {} failed", method, target, cause);
    return Response.error(500, "internal error: see this node's log");
  }

  static HttpResponse response(Response answer) {
    var response = HttpResponse.create().withStatus(answer.status());
    return answer.body() instanceof Response.Page(var type, var content)
        ? response.withEntity(ContentTypes.parse(type), content)
        : response.withEntity(ContentTypes.APPLICATION_JSON, Json.bytes(answer));
  }
}
