package dev.troupe.management.api;

/** The request is invalid, and nothing was done. The message says what is valid. */
public final class BadRequest extends RequestFailed {
  public BadRequest(String message) {
    super(400, message);
  }
}
