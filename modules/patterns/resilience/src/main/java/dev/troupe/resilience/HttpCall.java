package dev.troupe.resilience;

import dev.troupe.resilience.Guard.Call;
import dev.troupe.resilience.deadline.Deadline;
import dev.troupe.resilience.deadline.TimeLimiter;
import dev.troupe.resilience.retry.FinalFailure;
import dev.troupe.resilience.retry.RetryAfter;
import java.net.http.HttpClient;
import java.net.http.HttpHeaders;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandler;
import java.net.http.HttpResponse.BodySubscribers;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apiguardian.api.API;

/** Adapts HTTP requests to {@link Guard}, and sends the deadline with them. */
public final class HttpCall {

  private static final int SERVER_ERROR = 500;
  private static final int NOT_IMPLEMENTED = 501;

  /** The server responded with a status of 500 or more. */
  public static class ServerFailure extends RuntimeException implements RetryAfter {
    private final int status;
    private final Duration retryAfter;

    private ServerFailure(String message, int status, Duration retryAfter) {
      super(message, null, false, false);
      this.status = status;
      this.retryAfter = retryAfter;
    }

    /** Returns the delay that the response's {@code Retry-After} header asks for, or zero. */
    @Override
    public Duration retryAfter() {
      return retryAfter;
    }

    public int status() {
      return status;
    }
  }

  /** Status 501, which a retry cannot change. */
  private static final class NotImplemented extends ServerFailure implements FinalFailure {
    private NotImplemented(String message, int status) {
      super(message, status, Duration.ZERO);
    }
  }

  private HttpCall() {}

  /**
   * Returns a call that sends the request. A status of 500 or more becomes a {@link ServerFailure},
   * whose retry honours {@code Retry-After}. Any other response is returned.
   *
   * @param request may be sent several times, so a {@code POST} needs an idempotency key
   */
  public static <T> Call<HttpResponse<T>> of(
      ActorSystem<?> system, HttpClient client, HttpRequest request, BodyHandler<T> body) {
    // The caller never gets an error page, so it could not close a streamed one.
    BodyHandler<T> unlessError =
        head ->
            head.statusCode() < SERVER_ERROR ? body.apply(head) : BodySubscribers.replacing(null);
    return deadline -> {
      var sent = client.sendAsync(timed(request, deadline), unlessError);
      // The HTTP client's own timeout covers only the headers, and the body may never arrive.
      return new TimeLimiter(system, deadline.left(), 0)
          .call(deadline, left -> sent.copy())
          .whenComplete((response, failure) -> sent.cancel(true))
          .thenApply(HttpCall::checked);
    };
  }

  private static HttpRequest timed(HttpRequest request, Deadline deadline) {
    return HttpRequest.newBuilder(request, (name, value) -> true)
        .setHeader(Deadline.HEADER, deadline.header())
        .build();
  }

  /** Names the server and the status. The rest of the URI may hold a secret. */
  @API(status = API.Status.INTERNAL)
  public static String describe(HttpResponse<?> response) {
    var uri = response.uri();
    String port = uri.getPort() < 0 ? "" : ":" + uri.getPort();
    return "%s://%s%s answered %d"
        .formatted(uri.getScheme(), uri.getHost(), port, response.statusCode());
  }

  private static <T> HttpResponse<T> checked(HttpResponse<T> response) {
    int status = response.statusCode();
    if (status < SERVER_ERROR) {
      return response;
    }
    String message = describe(response);
    throw status == NOT_IMPLEMENTED
        ? new NotImplemented(message, status)
        : new ServerFailure(message, status, retryAfter(response.headers()));
  }

  /**
   * Returns the delay that a {@code Retry-After} header asks for, or zero. The header holds seconds
   * or a date (RFC 9110, 10.2.3). A date is compared with the response's own {@code Date} header,
   * so that this node's clock does not matter.
   */
  public static Duration retryAfter(HttpHeaders headers) {
    String value = headers.firstValue("Retry-After").orElse("").strip();
    if (value.matches("\\d{1,18}")) {
      return Duration.ofSeconds(Long.parseLong(value));
    }
    try {
      var delay = Duration.between(date(headers.firstValue("Date").orElse("")), date(value));
      return delay.isNegative() ? Duration.ZERO : delay;
    } catch (DateTimeParseException e) {
      return Duration.ZERO;
    }
  }

  private static Instant date(String text) {
    return DateTimeFormatter.RFC_1123_DATE_TIME.parse(text, Instant::from);
  }
}
