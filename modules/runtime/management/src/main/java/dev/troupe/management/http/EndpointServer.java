package dev.troupe.management.http;

import dev.troupe.core.access.Tokens;
import dev.troupe.management.api.Endpoints;
import dev.troupe.management.api.Endpoints.Call;
import dev.troupe.management.api.Json;
import dev.troupe.management.api.RequestFailed;
import dev.troupe.management.api.Response;
import dev.troupe.resilience.Guard;
import dev.troupe.resilience.deadline.Deadline;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.StreamSupport;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.http.javadsl.model.ContentTypes;
import org.apache.pekko.http.javadsl.model.HttpEntity;
import org.apache.pekko.http.javadsl.model.HttpHeader;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.model.headers.Connection;
import org.apache.pekko.http.javadsl.model.headers.RawHeader;
import org.apache.pekko.http.javadsl.model.headers.TimeoutAccess;
import org.apache.pekko.http.javadsl.unmarshalling.Unmarshaller;
import org.apache.pekko.http.scaladsl.model.EntityStreamSizeException;

/** Answers HTTP requests from an endpoint table. Thread-safe. */
public final class EndpointServer {

  private static final List<HttpHeader> PAGE_HEADERS =
      List.of(
          RawHeader.create("Cache-Control", "no-store"),
          RawHeader.create("X-Content-Type-Options", "nosniff"),
          RawHeader.create(
              "Content-Security-Policy",
              "default-src 'self'; img-src data:; frame-ancestors 'none'"));

  private final ActorSystem<?> system;
  private final Endpoints endpoints;
  private final RouteAccess access;
  private final LongPolls longPolls;

  public EndpointServer(ActorSystem<?> system, Endpoints endpoints, RouteAccess access) {
    this.system = system;
    this.endpoints = endpoints;
    this.access = access;
    this.longPolls = new LongPolls(system.settings().config());
  }

  /**
   * @param target the path within the table and the query, percent-encoded
   */
  public CompletionStage<HttpResponse> answer(HttpRequest request, String target) {
    var invalidDeadline = startTimeout(request);
    if (invalidDeadline.isPresent()) {
      return reject(request, response(invalidDeadline.get()));
    }
    Call call;
    try {
      call = endpoints.call(request.method().name(), target);
    } catch (RequestFailed e) {
      return reject(request, refused(e, target));
    }
    var denial = access.check(request, target, call.role());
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

  /**
   * Sets the response to a timeout, and applies the deadline that a client sends as {@code
   * grpc-timeout: 1500m} if it is the earlier one.
   *
   * @return the rejection if that deadline is malformed or has passed
   */
  private Optional<Response> startTimeout(HttpRequest request) {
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
    return response(Response.unknown("this node did not answer in time")).addHeader(close);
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
        .thenApply(EndpointServer::response);
  }

  /** A body that arrived with its headers is handled on this thread, without a stream. */
  private CompletionStage<byte[]> body(HttpEntity entity) {
    return entity instanceof HttpEntity.Strict whole
        ? CompletableFuture.completedFuture(whole.getData().toArray())
        : Unmarshaller.entityToByteArray().unmarshal(entity, system);
  }

  /** Repeated headers are joined, which makes the key invalid. */
  private static Optional<String> idempotencyKey(HttpRequest request) {
    return StreamSupport.stream(request.getHeaders().spliterator(), false)
        .filter(header -> header.name().equalsIgnoreCase(Endpoints.IDEMPOTENCY_KEY))
        .map(HttpHeader::value)
        .reduce((one, other) -> one + ", " + other);
  }

  private HttpResponse refused(RequestFailed reason, String target) {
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

  public static HttpResponse response(Response answer) {
    var response = HttpResponse.create().withStatus(answer.status());
    return answer.body() instanceof Response.Page(var type, var content)
        ? response.withEntity(ContentTypes.parse(type), content).addHeaders(PAGE_HEADERS)
        : response.withEntity(ContentTypes.APPLICATION_JSON, Json.bytes(answer));
  }
}
