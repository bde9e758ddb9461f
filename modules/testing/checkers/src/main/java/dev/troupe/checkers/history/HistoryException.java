package dev.troupe.checkers.history;

/** Thrown for a malformed history. The message gives the location, the cause and the remedy. */
public final class HistoryException extends RuntimeException {
  public HistoryException(String message) {
    super(message);
  }

  public HistoryException(String message, Throwable cause) {
    super(message, cause);
  }
}
