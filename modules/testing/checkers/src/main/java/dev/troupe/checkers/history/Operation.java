package dev.troupe.checkers.history;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.NullNode;
import java.util.Locale;
import java.util.Objects;

/**
 * One line of a history: the invocation or the completion of a call.
 *
 * @param index the position in the history, from 0 without gaps
 * @param timeNanos nanoseconds on the recorder's monotonic clock; equal times are allowed
 * @param process the logical client, 0 or more; it has at most one pending call
 * @param type whether it is an invocation, or which kind of completion
 * @param function the invoked function, for example {@code submit}
 * @param value the argument of an invocation or the result of a completion; JSON null if there is
 *     none
 * @param error a readable reason for a failed or unknown outcome; otherwise {@code ""}
 */
public record Operation(
    long index,
    long timeNanos,
    int process,
    Type type,
    String function,
    JsonNode value,
    String error) {

  /** The kinds of operation. */
  public enum Type {
    /** The process sends a request. */
    INVOKE,
    /** The call took effect. */
    OK,
    /** The call did not take effect and never will. */
    FAIL,
    /** The call may have taken effect, or may still do so. */
    UNKNOWN;

    /**
     * Returns the name used in files: {@code invoke}, {@code ok}, {@code fail} or {@code unknown}.
     */
    public String label() {
      return name().toLowerCase(Locale.ROOT);
    }

    /** Returns whether an operation of this type completes a call. */
    public boolean completes() {
      return this != INVOKE;
    }
  }

  public Operation {
    Objects.requireNonNull(type, "type");
    Objects.requireNonNull(function, "function");
    // JSON trees are mutable, a history is not.
    value = value == null ? NullNode.getInstance() : ImmutableJson.of(value);
    error = error == null ? "" : error;
    if (index < 0 || process < 0) {
      throw new HistoryException(
          "index %d, process %d: neither may be negative".formatted(index, process));
    }
  }

  @Override
  public String toString() {
    return "%d: process %d %s %s %s%s"
        .formatted(
            index, process, type.label(), function, value, error.isEmpty() ? "" : " " + error);
  }
}
