package dev.troupe.workload;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;

/**
 * Sends each request whose outcome has stayed unknown again, until it is answered. This reaches a
 * stuck entity that no further turn chooses. A request may then take effect twice, so no audit may
 * follow.
 *
 * <p>The requests go one at a time, the latest first. Repeating the one that left an entity stuck
 * may repair it, and must not hide that the entity has been failing other requests.
 */
final class Repeats {
  private static final Duration RETRY_AFTER = Duration.ofMillis(500);

  private record Request(String operation, JsonNode argument) {}

  private final Transport transport;
  private final Duration interval;
  private final List<Call<?, ?>> unanswered;
  private int answered;
  private Optional<Reply> lastFailure = Optional.empty();
  private boolean isCancelled;

  /**
   * @param calls all calls of the clients, in the order in which they ended
   * @param interval the least time between two requests
   */
  Repeats(List<Call<?, ?>> calls, Transport transport, Duration interval) {
    this.transport = transport;
    this.interval = interval;
    var failed = new LinkedHashMap<Request, Call<?, ?>>();
    for (Call<?, ?> call : calls) {
      var request = new Request(call.operation.name(), call.argumentAsJson());
      if (isAnswer(call.reply)) {
        failed.remove(request);
      } else if (call.outcome() == Call.Outcome.UNKNOWN) {
        failed.put(request, call);
      }
    }
    Comparator<Call<?, ?>> byStart = Comparator.comparing(Call::start);
    unanswered = failed.values().stream().sorted(byStart).toList().reversed();
  }

  private static boolean isAnswer(Reply reply) {
    return reply.kind() == Reply.Kind.SUCCEEDED || reply.kind() == Reply.Kind.REJECTED;
  }

  /** Sends the requests, and runs the listener after each answer. */
  void start(Runnable onAnswer) {
    if (!isCancelled && !isComplete()) {
      send(unanswered.get(answered), onAnswer);
    }
  }

  private void send(Call<?, ?> first, Runnable onAnswer) {
    List<String> nodes = transport.nodes();
    String node = nodes.contains(first.node()) ? first.node() : nodes.getFirst();
    transport.send(
        node,
        first.operation.name(),
        first.argumentAsJson().toString(),
        reply -> {
          if (isAnswer(reply)) {
            answered++;
            lastFailure = Optional.empty();
            onAnswer.run();
            transport.after(interval, () -> start(onAnswer));
          } else {
            lastFailure = Optional.of(reply);
            transport.after(Collections.max(List.of(interval, RETRY_AFTER)), () -> start(onAnswer));
          }
        });
  }

  void cancel() {
    isCancelled = true;
  }

  boolean isComplete() {
    return answered == unanswered.size();
  }

  /** Describes the request that has not been answered, if there is one. */
  Optional<String> shortfall() {
    if (isComplete()) {
      return Optional.empty();
    }
    Call<?, ?> first = unanswered.get(answered);
    return Optional.of(
        "a request of turn %d still fails when it is sent again after the last audit: %s: %s. Look for a stuck entity. If the application refuses this request, for example as a duplicate, let the operation return that refusal as its result. If it needs longer to recover, raise the script's settle"
            .formatted(first.turn, first.request(), lastFailure.orElse(first.reply).value()));
  }

  /** Returns a line for the report, if any request has been sent again. */
  Optional<String> summary() {
    return Optional.of(
            "Requests with an unknown outcome that were sent again and answered: %d of %d"
                .formatted(answered, unanswered.size()))
        .filter(_ -> !unanswered.isEmpty());
  }
}
