package dev.troupe.management.http;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.troupe.management.api.Endpoints;
import dev.troupe.management.api.Json;
import dev.troupe.management.api.Response;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.http.javadsl.model.ContentTypes;
import org.apache.pekko.http.javadsl.model.HttpEntities;
import org.apache.pekko.http.javadsl.model.HttpHeader;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.japi.Pair;
import org.apache.pekko.pattern.Patterns;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.util.ByteString;

/**
 * Streams successive responses to {@code GET /changes} as server-sent events. A browser's {@code
 * EventSource} resumes such a stream after a disconnect.
 *
 * <p>The client may receive a change twice, but misses none. A {@code refused} event ends the
 * stream, and its data gives the reason, for example that the changes since the requested revision
 * have expired. A reconnect from such a revision gets 409. While the group has no quorum, the
 * stream stays open and sends {@code unavailable} events.
 */
final class ChangeStream {

  private static final String TYPE = "text/event-stream";
  private static final Pattern AFTER = Pattern.compile("(?<=[?&])after=([^&]*)&?");
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final Duration FIRST_ANSWER = Duration.ofMillis(500);
  private static final Duration RETRY_DELAY = Duration.ofSeconds(1);

  private final ActorSystem<?> system;
  private final Endpoints endpoints;

  /** The request target without its {@code after} parameter. */
  private final String target;

  private ChangeStream(ActorSystem<?> system, Endpoints endpoints, String target) {
    this.system = system;
    this.endpoints = endpoints;
    this.target = target + (target.contains("?") ? "&" : "?");
  }

  /**
   * Returns the response if the request asks for a stream.
   *
   * @param target as the client sent it
   */
  static Optional<CompletionStage<HttpResponse>> of(
      ActorSystem<?> system,
      Endpoints endpoints,
      LongPolls longPolls,
      HttpRequest request,
      String target) {
    boolean wanted =
        request.method().name().equals("GET")
            && target.matches("/changes(\\?.*)?")
            && header(request, "Accept").filter(accepted -> accepted.contains(TYPE)).isPresent();
    if (!wanted) {
      return Optional.empty();
    }
    Matcher after = AFTER.matcher(target);
    String from =
        header(request, "Last-Event-ID")
            .map(id -> URLEncoder.encode(id, StandardCharsets.UTF_8))
            .orElse(after.find() ? after.group(1) : "0");
    var stream = new ChangeStream(system, endpoints, after.reset().replaceAll(""));
    request.discardEntityBytes(system);
    return Optional.of(stream.response(from, longPolls));
  }

  private static Optional<String> header(HttpRequest request, String name) {
    return request.getHeader(name).map(HttpHeader::value);
  }

  private CompletionStage<Response> ask(String after) {
    return endpoints.ask("GET", target + "after=" + after, new byte[0]);
  }

  /**
   * Waits briefly for the first answer, so that a rejection gets its own status. An {@code
   * EventSource} gives up on that, but reconnects indefinitely to a stream that ends.
   */
  private CompletionStage<HttpResponse> response(String from, LongPolls longPolls) {
    CompletionStage<Response> first = ask(from);
    CompletionStage<Optional<Response>> late =
        Patterns.after(
            FIRST_ANSWER, system, () -> CompletableFuture.completedFuture(Optional.empty()));
    return first
        .thenApply(Optional::of)
        .applyToEither(
            late,
            early ->
                early
                    .filter(answer -> answer.status() / 100 == 4)
                    .map(EndpointServer::response)
                    .orElseGet(() -> stream(new Position(from, Optional.of(first)), longPolls)));
  }

  private HttpResponse stream(Position start, LongPolls longPolls) {
    var events =
        Source.unfoldAsync(start, position -> position.next(this)).map(ByteString::fromString);
    return HttpResponse.create()
        .withEntity(
            HttpEntities.createChunked(ContentTypes.parse(TYPE), longPolls.counted(events)));
  }

  /**
   * The client's position in the stream.
   *
   * @param after the latest revision that was sent; empty after the last event
   * @param asked a request that is already in flight
   */
  private record Position(String after, Optional<CompletionStage<Response>> asked) {

    CompletionStage<Optional<Pair<Position, String>>> next(ChangeStream stream) {
      return after.isEmpty()
          ? CompletableFuture.completedFuture(Optional.empty())
          : asked
              .orElseGet(() -> stream.ask(after))
              .thenCompose(answer -> stream.told(after, answer))
              .thenApply(Optional::of);
    }
  }

  private CompletionStage<Pair<Position, String>> told(String after, Response answer) {
    JsonNode body = json(answer);
    if (answer.status() == 200) {
      var text = new StringBuilder(":\n\n"); // a keep-alive comment
      // Only the last event has an id, so a client that disconnects earlier gets all of them again.
      var events = body.path("events").iterator();
      if (!events.hasNext()) {
        // Without a newer id, a quiet stream would resume from a revision that has been compacted.
        text.append("id: %s\n\n".formatted(body.path("up_to")));
      }
      while (events.hasNext()) {
        JsonNode event = events.next();
        text.append(events.hasNext() ? "" : "id: %s\n".formatted(body.path("up_to")));
        text.append("data: %s\n\n".formatted(event));
      }
      var next = new Position(body.path("up_to").asText(), Optional.empty());
      return CompletableFuture.completedFuture(Pair.create(next, text.toString()));
    }
    if (answer.status() / 100 == 4) {
      String last = "event: refused\ndata: %s\n\n".formatted(body);
      return CompletableFuture.completedFuture(
          Pair.create(new Position("", Optional.empty()), last));
    }
    var again =
        Pair.create(
            new Position(after, Optional.empty()),
            "event: unavailable\ndata: %s\n\n".formatted(body));
    return Patterns.after(RETRY_DELAY, system, () -> CompletableFuture.completedFuture(again));
  }

  private static JsonNode json(Response answer) {
    try {
      return JSON.readTree(Json.bytes(answer));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
