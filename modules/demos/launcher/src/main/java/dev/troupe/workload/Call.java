package dev.troupe.workload;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Instant;
import org.apache.pekko.Done;
import org.apiguardian.api.API;

/**
 * One finished call of an operation, as its client saw it.
 *
 * @param <I> the type of its argument
 * @param <O> the type of its result
 */
@API(status = API.Status.EXPERIMENTAL)
public final class Call<I, O> {

  /** What a client knows about the effect of its call. */
  public enum Outcome {
    /** The application has returned a result. */
    SUCCEEDED,
    /** No node was up, or the call failed with a {@code RejectedException}. It had no effect. */
    REJECTED,
    /** The call timed out, or failed in another way. It may take effect, even later. */
    UNKNOWN
  }

  private static final int MAX_SHOWN = 200;

  final Operation<I, O> operation;
  final Reply reply;

  /** The number of the client's turn, or 0 for a read of the audit. */
  final int turn;

  private final JsonNode argument;
  private final String node;
  private final Instant start;
  private final Instant end;

  Call(
      Operation<I, O> operation,
      JsonNode argument,
      int turn,
      String node,
      Reply reply,
      Instant start,
      Instant end) {
    this.operation = operation;
    this.argument = argument;
    this.turn = turn;
    this.node = node;
    this.reply = reply;
    this.start = start;
    this.end = end;
  }

  public Operation<I, O> operation() {
    return operation;
  }

  /** Returns the node that was called, such as {@code node-2}. */
  public String node() {
    return node;
  }

  /** Returns the argument, or null for a query. */
  public I argument() {
    return Payloads.read(argument, operation.argument);
  }

  public Outcome outcome() {
    return reply.outcome();
  }

  /**
   * Returns the result, or null if the operation has none.
   *
   * @throws IllegalStateException if the call has not succeeded
   */
  public O result() {
    if (outcome() != Outcome.SUCCEEDED) {
      throw new IllegalStateException("there is no result: " + this);
    }
    return Payloads.read(Payloads.parse(reply.value()), operation.result);
  }

  /** Returns when the call was sent, on the clock of the trace events. */
  public Instant start() {
    return start;
  }

  /** Returns when the client learned the outcome, or gave up. */
  public Instant end() {
    return end;
  }

  /** Returns a description such as {@code balance("ada") on node-2 returned 70}. */
  @Override
  public String toString() {
    String how =
        switch (outcome()) {
          case SUCCEEDED ->
              operation.result == Void.class || operation.result == Done.class
                  ? "succeeded"
                  : "returned " + cut(reply.value());
          case REJECTED -> "was rejected: " + reply.value();
          case UNKNOWN -> "has an unknown outcome: " + reply.value();
        };
    return "%s on %s %s".formatted(request(), node, how);
  }

  /** Returns a description such as {@code balance("ada")}. */
  String request() {
    return "%s(%s)".formatted(operation, argument.isNull() ? "" : cut(argument.toString()));
  }

  JsonNode argumentAsJson() {
    return argument;
  }

  static String cut(String json) {
    return json.length() > MAX_SHOWN ? json.substring(0, MAX_SHOWN) + "…" : json;
  }
}
