package dev.troupe.management.api;

import dev.troupe.core.extension.Callbacks;
import dev.troupe.core.extension.OutcomeUnknownException;
import dev.troupe.core.extension.RejectedException;
import dev.troupe.core.extension.UnavailableException;
import java.util.concurrent.CompletionException;

/** Ends a request with an error response. A handler may throw it, or fail its stage with it. */
public sealed class RequestFailed extends RuntimeException permits BadRequest {
  private final int status;

  /**
   * @param status see {@link Response}
   */
  public RequestFailed(int status, String message) {
    super(message, null, false, false);
    this.status = status;
  }

  /** Throws this exception unless the condition holds. */
  public static void unless(boolean condition, int status, String message) {
    if (!condition) {
      throw new RequestFailed(status, message);
    }
  }

  /** Returns the error response. */
  public Response answer() {
    return Response.error(status, getMessage());
  }

  /** Returns the response to an expected failure, also of an extension, and rethrows any other. */
  public static Response responseTo(Throwable failure) {
    return switch (Callbacks.cause(failure)) {
      case RequestFailed it -> it.answer();
      case RejectedException it when it.needsConfirmation() ->
          new Response(409, Response.object("error", it.getMessage(), "needs_confirmation", true));
      case RejectedException it -> Response.error(409, it.getMessage());
      case UnavailableException it -> Response.error(503, it.getMessage());
      case OutcomeUnknownException it -> Response.error(504, it.getMessage());
      case Throwable other -> throw new CompletionException(other);
    };
  }
}
