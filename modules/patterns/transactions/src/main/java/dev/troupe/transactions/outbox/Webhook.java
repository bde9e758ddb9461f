package dev.troupe.transactions.outbox;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.troupe.resilience.HttpCall;
import dev.troupe.resilience.deadline.Deadline;
import dev.troupe.resilience.retry.RetryAfter;
import dev.troupe.transactions.outbox.Receipt.Refused;
import dev.troupe.transactions.outbox.Receipt.Taken;
import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpClient.Redirect;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.apache.pekko.actor.typed.ActorSystem;

/** POSTs messages to an HTTP endpoint; the implementation of {@code Sink.webhook}. */
record Webhook(
    ActorSystem<?> system,
    HttpClient client,
    HttpRequest request,
    Function<Message, String> idempotencyKey)
    implements Sink {

  /** Defined by the IETF draft "The Idempotency-Key HTTP Header Field". */
  private static final String IDEMPOTENCY_KEY = "Idempotency-Key";

  /** Request Timeout, Conflict, Too Early and Too Many Requests: client errors that are retried. */
  private static final List<Integer> RETRYABLE = List.of(408, 409, 425, 429);

  /** A status below 500 after which the message is sent again. */
  private static final class NotAccepted extends IOException implements RetryAfter {
    private final Duration retryAfter;

    NotAccepted(String message, HttpResponse<?> response) {
      super(message);
      retryAfter = HttpCall.retryAfter(response.headers());
    }

    @Override
    public Duration retryAfter() {
      return retryAfter;
    }
  }

  Webhook {
    if (client.followRedirects() != Redirect.NEVER) {
      throw new IllegalArgumentException(
          "a redirected POST can lose its body: use a client with followRedirects(NEVER)");
    }
  }

  @Override
  public CompletionStage<Receipt> send(Message message, Deadline deadline) {
    var post =
        HttpRequest.newBuilder(request, (name, value) -> true)
            .POST(BodyPublishers.ofString(message.payload()))
            .setHeader(IDEMPOTENCY_KEY, quoted(idempotencyKey.apply(message)));
    if (request.headers().firstValue("Content-Type").isEmpty()) {
      post.setHeader("Content-Type", "application/json");
    }
    return HttpCall.of(system, client, post.build(), BodyHandlers.discarding())
        .begin(deadline)
        .thenCompose(Webhook::receipt);
  }

  /** Gets only statuses below 500: {@link HttpCall} turns the others into failures to retry. */
  private static CompletionStage<Receipt> receipt(HttpResponse<?> response) {
    int status = response.statusCode();
    String answer = HttpCall.describe(response);
    if (status >= 200 && status < 300) {
      return CompletableFuture.completedStage(new Taken());
    }
    return status >= 400 && !RETRYABLE.contains(status)
        ? CompletableFuture.completedStage(new Refused(answer))
        : CompletableFuture.failedStage(new NotAccepted(answer, response));
  }

  /**
   * Returns a structured-field string (RFC 9651). It may contain only printable ASCII, so other
   * bytes and {@code %} are percent-encoded.
   */
  static String quoted(String text) {
    var quoted = new StringBuilder("\"");
    for (byte b : text.getBytes(UTF_8)) {
      if (b < ' ' || b > '~' || b == '%') {
        quoted.append("%%%02X".formatted(b));
      } else {
        if (b == '"' || b == '\\') {
          quoted.append('\\');
        }
        quoted.append((char) b);
      }
    }
    return quoted.append('"').toString();
  }
}
