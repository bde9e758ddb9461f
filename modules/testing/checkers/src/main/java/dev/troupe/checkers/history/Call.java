package dev.troupe.checkers.history;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Optional;

/**
 * An invocation paired with its completion.
 *
 * @param invocation the request
 * @param completion the outcome; empty if the call is still pending at the end of the history
 */
public record Call(Operation invocation, Optional<Operation> completion) {

  /** Returns {@code OK}, {@code FAIL} or {@code UNKNOWN}. A pending call is unknown. */
  public Operation.Type outcome() {
    return completion.map(Operation::type).orElse(Operation.Type.UNKNOWN);
  }

  /** Returns the name of the invoked function. */
  public String function() {
    return invocation.function();
  }

  /** Returns the invocation's argument. */
  public JsonNode argument() {
    return invocation.value();
  }

  /** Returns the index of the completion, or {@link Long#MAX_VALUE} if the outcome is unknown. */
  public long endIndex() {
    return completion
        .filter(end -> end.type() != Operation.Type.UNKNOWN)
        .map(Operation::index)
        .orElse(Long.MAX_VALUE);
  }

  /** Returns whether this call completed with a definite outcome before the other was invoked. */
  public boolean endedBefore(Call other) {
    return endIndex() < other.invocation.index();
  }
}
