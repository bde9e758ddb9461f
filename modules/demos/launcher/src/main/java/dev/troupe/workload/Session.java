package dev.troupe.workload;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.checkers.history.HistoryRecorder;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Sends the calls of one client or of the audit, and records them in the history. */
final class Session {
  /** Ends a client's chain of calls. */
  static final class CallFailedException extends RuntimeException {
    CallFailedException(Call<?, ?> call) {
      super(call.toString(), null, false, false);
    }
  }

  private static final Duration RETRY_AFTER = Duration.ofMillis(500);

  private final Transport transport;
  private final HistoryRecorder history;
  private final Consumer<Call<?, ?>> onEnd;

  /** Its processes of the history without a pending call. An unknown outcome retires one. */
  private final Deque<Integer> idle = new ArrayDeque<>();

  private List<String> nodes = List.of();
  private Optional<String> retried = Optional.empty();
  private int turn;

  Session(Transport transport, HistoryRecorder history, Consumer<Call<?, ?>> onEnd) {
    this.transport = transport;
    this.history = history;
    this.onEnd = onEnd;
  }

  void beginTurn(int number) {
    turn = number;
  }

  /** Sends further calls to the first of these nodes that is up. */
  void use(List<String> preferred) {
    nodes = List.copyOf(preferred);
  }

  <I, O> CompletionStage<O> call(Operation<I, O> operation, @Nullable I argument) {
    var result = new CompletableFuture<O>();
    JsonNode json = Payloads.parse(Payloads.write(argument, operation.argument));
    int process = idle.isEmpty() ? transport.newProcess() : idle.pop();
    history.invoke(process, operation.name(), json);
    send(
        operation,
        json,
        nodes,
        transport.now(),
        call -> {
          record(process, call.reply);
          onEnd.accept(call);
          if (call.outcome() == Call.Outcome.SUCCEEDED) {
            result.complete(call.result());
          } else {
            result.completeExceptionally(new CallFailedException(call));
          }
        });
    return result;
  }

  <I, O> CompletionStage<O> callUntilSucceeded(Operation<I, O> operation, I argument) {
    var result = new CompletableFuture<O>();
    attempt(operation, argument, result);
    return result;
  }

  private <I, O> void attempt(Operation<I, O> operation, I argument, CompletableFuture<O> result) {
    call(operation, argument)
        .whenComplete(
            (value, failure) -> {
              retried = Optional.ofNullable(failure).map(Throwable::getMessage);
              if (failure == null) {
                result.complete(value);
              } else {
                var rotated = new ArrayList<>(nodes);
                Collections.rotate(rotated, -1);
                use(rotated);
                transport.after(RETRY_AFTER, () -> attempt(operation, argument, result));
              }
            });
  }

  /** Describes the last attempt of a call that is still being retried. */
  Optional<String> retried() {
    return retried;
  }

  private <I, O> void send(
      Operation<I, O> operation,
      JsonNode argument,
      List<String> candidates,
      Instant start,
      Consumer<Call<I, O>> then) {
    String node = candidates.getFirst();
    transport.send(
        node,
        operation.name(),
        argument.toString(),
        reply -> {
          if (reply.kind() == Reply.Kind.NOT_SENT && candidates.size() > 1) {
            send(operation, argument, candidates.subList(1, candidates.size()), start, then);
          } else {
            then.accept(new Call<>(operation, argument, turn, node, reply, start, transport.now()));
          }
        });
  }

  private void record(int process, Reply reply) {
    switch (reply.outcome()) {
      case SUCCEEDED -> history.ok(process, Payloads.parse(reply.value()));
      case REJECTED -> history.fail(process, reply.value());
      case UNKNOWN -> history.unknown(process, reply.value());
    }
    if (reply.outcome() != Call.Outcome.UNKNOWN) {
      idle.push(process);
    }
  }
}
