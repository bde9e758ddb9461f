package dev.troupe.node.http;

import dev.troupe.core.access.Tokens;
import dev.troupe.core.node.NodeContext;
import dev.troupe.core.node.NodeId;
import dev.troupe.management.api.BadRequest;
import dev.troupe.management.api.Endpoint;
import dev.troupe.management.api.Endpoints;
import dev.troupe.management.api.Endpoints.Call;
import dev.troupe.management.api.Json;
import dev.troupe.management.api.OpenApi;
import dev.troupe.management.api.Response;
import dev.troupe.node.Node;
import dev.troupe.node.endpoints.EndpointSettings;
import dev.troupe.node.endpoints.NodeEndpoints;
import dev.troupe.node.metrics.Metrics;
import dev.troupe.resilience.Guard;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.http.javadsl.model.ContentTypes;
import org.apache.pekko.http.javadsl.model.HttpEntity;
import org.apache.pekko.http.javadsl.model.HttpHeader;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.model.headers.RawHeader;
import org.apache.pekko.http.javadsl.settings.ServerSettings;
import org.apache.pekko.http.javadsl.unmarshalling.Unmarshaller;
import org.apache.pekko.http.scaladsl.model.EntityStreamSizeException;
import org.apache.pekko.japi.function.Function;

/** Serves a node's endpoints over HTTP. */
public final class Api {

  private static final List<Endpoint<NodeId>> INDEX =
      List.of(
          Endpoint.get(
              "/",
              (self, params) ->
                  CompletableFuture.completedFuture(
                      Response.of(200, "node", self.name(), "paths", listed()))),
          Endpoint.get(
              "/openapi.json", (self, params) -> CompletableFuture.completedFuture(openApi())));

  private final ActorSystem<?> system;
  private final Endpoints endpoints;
  private final Tokens tokens;
  private final LongPolls longPolls;
  private final RequestTimeout timeout;

  private Api(ActorSystem<?> system, Endpoints endpoints, Tokens tokens) {
    this.system = system;
    this.tokens = tokens;
    this.timeout = new RequestTimeout(system);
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
  public static Function<HttpRequest, CompletionStage<HttpResponse>> handler(
      ActorSystem<?> system,
      NodeContext node,
      EndpointSettings settings,
      Metrics metrics,
      Tokens tokens) {
    var endpoints =
        NodeEndpoints.of(system, node, settings)
            .with(ClusterEndpoints.ENDPOINTS, new ClusterEndpoints(system, node, settings, metrics))
            .with(INDEX, node.id());
    return handler(system, endpoints, tokens);
  }

  /** Returns the endpoints of all roles. */
  public static List<Endpoint<?>> declared() {
    Stream<Endpoint<?>> own = Stream.concat(INDEX.stream(), ClusterEndpoints.ENDPOINTS.stream());
    return Stream.concat(own, NodeEndpoints.declared()).toList();
  }

  /** Returns a one-line summary of each endpoint. */
  public static List<String> listed() {
    return declared().stream().map(Object::toString).toList();
  }

  /** Returns the response to {@code GET /openapi.json}. */
  public static Response openApi() {
    return new Response(200, OpenApi.of(declared(), Node.VERSION));
  }

  /** A plain function, because {@link Endpoints} routes, and Pekko's directives only add cost. */
  static Function<HttpRequest, CompletionStage<HttpResponse>> handler(
      ActorSystem<?> system, Endpoints endpoints, Tokens tokens) {
    return new Api(system, endpoints, tokens)::answer;
  }

  private CompletionStage<HttpResponse> answer(HttpRequest request) {
    var invalidDeadline = timeout.start(request);
    if (invalidDeadline.isPresent()) {
      return reject(request, response(invalidDeadline.get()));
    }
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
      String reason = "cross-origin requests from %s are not allowed".formatted(stranger.get());
      return reject(request, response(Response.error(403, reason)));
    }
    Call call;
    try {
      call = endpoints.call(request.method().name(), target);
    } catch (BadRequest e) {
      return reject(request, refused(e, target));
    }
    var denial =
        tokens.check(request.getHeader("Authorization").map(HttpHeader::value), call.role());
    if (denial.isPresent()) {
      return reject(request, denied(denial.get()));
    }
    if (!LongPolls.matches(target)) {
      return serve(request, call, target);
    }
    return longPolls
        .admit(
            () ->
                ChangeStream.of(system, endpoints, longPolls, request, target)
                    .orElseGet(() -> serve(request, call, target)))
        .orElseGet(() -> reject(request, longPolls.rejection()));
  }

  /** Drains the body, so that the connection can be reused. */
  private CompletionStage<HttpResponse> reject(HttpRequest request, HttpResponse response) {
    request.discardEntityBytes(system);
    return CompletableFuture.completedFuture(response);
  }

  private static HttpResponse denied(Tokens.Denial denial) {
    return response(Response.error(denial.status(), denial.message()))
        .addHeader(RawHeader.create("WWW-Authenticate", denial.challenge()));
  }

  private CompletionStage<HttpResponse> serve(HttpRequest request, Call call, String target) {
    String method = request.method().name();
    return body(request.entity().withSizeLimit(call.limit().bytes()))
        .thenCompose(body -> call.with(body, idempotencyKey(request)))
        .exceptionally(failure -> failed(call, method, target, failure))
        .thenApply(Api::response);
  }

  /** A body that arrived with its headers is handled on this thread, without a stream. */
  private CompletionStage<byte[]> body(HttpEntity entity) {
    return entity instanceof HttpEntity.Strict whole
        ? CompletableFuture.completedFuture(whole.getData().toArray())
        : Unmarshaller.entityToByteArray().unmarshal(entity, system);
  }

  /** Returns the origin of a cross-origin request. Only browsers send that header. */
  private static Optional<String> otherOrigin(HttpRequest request) {

    return request
        .getHeader("Origin")
        .map(HttpHeader::value)
        .filter(
            origin ->
                !origin
                    .replaceFirst("^https?://", "")
                    .equals(request.getHeader("Host").map(HttpHeader::value).orElse("")));
  }

  /** Repeated headers are joined, which makes the key invalid. */
  private static Optional<String> idempotencyKey(HttpRequest request) {
    return StreamSupport.stream(request.getHeaders().spliterator(), false)
        .filter(header -> header.name().equalsIgnoreCase(Endpoints.IDEMPOTENCY_KEY))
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
    if (cause instanceof OutOfMemoryError) { // a future has caught it, but the node must exit
      Thread thread = Thread.currentThread();
      thread.getUncaughtExceptionHandler().uncaughtException(thread, cause);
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
