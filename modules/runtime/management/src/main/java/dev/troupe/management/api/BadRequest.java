package dev.troupe.management.api;

/** The request is invalid, and nothing was done. The message says what is valid. */
public final class BadRequest extends RuntimeException {

  private final int status;

  /** Creates an error with status 400. */
  public BadRequest(String message) {
    this(400, message);
  }

  /**
   * @param status 4xx
   */
  public BadRequest(int status, String message) {
    super(message);
    this.status = status;
  }

  /** Returns the error response. */
  public Response answer() {
    return Response.error(status, getMessage());
  }
}
