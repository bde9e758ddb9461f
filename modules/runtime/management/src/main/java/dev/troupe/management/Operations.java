package dev.troupe.management;

import dev.troupe.core.extension.RejectedException;
import dev.troupe.core.extension.TroupeException;
import dev.troupe.core.extension.UnavailableException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The operations that were started on this node, by the ids that their callers chose. Thread-safe.
 */
final class Operations {

  static final int MAX_RUNNING = 8;
  static final int MAX_KEPT = 100;

  private static final Logger LOG = LoggerFactory.getLogger(Operations.class);

  enum State {
    RUNNING,
    DONE,
    /** Nothing was done, and a retry would fail too. */
    REJECTED,
    /** Nothing was done. A retry under a new id may succeed. */
    UNAVAILABLE,
    /** It may have had an effect, in part or in full. */
    UNKNOWN
  }

  record Operation(
      String id, Request request, State state, Optional<?> result, Optional<String> error) {}

  private final Map<String, Operation> byId = new LinkedHashMap<>();

  /**
   * Starts an operation, unless one with this id is known.
   *
   * @throws RejectedException if the id belongs to a different request
   * @throws UnavailableException if too many operations are running
   */
  Operation start(String id, Request request, Supplier<CompletionStage<?>> work) {
    var running = new Operation(id, request, State.RUNNING, Optional.empty(), Optional.empty());
    Optional<Operation> earlier = admit(running);
    if (earlier.isPresent()) {
      return earlier.get();
    }
    LOG.info("Journal operation {} starts: {}", id, request);
    CompletableFuture.completedStage(work)
        .thenCompose(Supplier::get)
        .whenComplete((result, failure) -> update(finished(running, result, failure)));
    return running;
  }

  private synchronized Optional<Operation> admit(Operation operation) {
    Operation earlier = byId.get(operation.id());
    if (earlier != null) {
      if (!earlier.request().equals(operation.request())) {
        throw new RejectedException(
            "the id %s belongs to %s: choose another".formatted(earlier.id(), earlier.request()));
      }
      return Optional.of(earlier);
    }
    var finished = all().stream().filter(it -> it.state() != State.RUNNING).toList();
    if (byId.size() - finished.size() >= MAX_RUNNING) {
      throw new UnavailableException(
          "%d operations are running on this node, so nothing was done: wait for one, or use another node"
              .formatted(MAX_RUNNING));
    }
    if (byId.size() >= MAX_KEPT) {
      byId.remove(finished.getFirst().id());
    }
    byId.put(operation.id(), operation);
    return Optional.empty();
  }

  private static Operation finished(Operation running, Object result, Throwable failure) {
    String id = running.id();
    if (failure == null) {
      LOG.info("Journal operation {} is done", id);
      return new Operation(
          id, running.request(), State.DONE, Optional.ofNullable(result), Optional.empty());
    }
    Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
    State state =
        switch (cause) {
          case RejectedException rejected -> State.REJECTED;
          case UnavailableException unavailable -> State.UNAVAILABLE;
          default -> State.UNKNOWN;
        };
    boolean expected = cause instanceof TroupeException;
    String error = expected ? cause.getMessage() : cause.toString();
    LOG.warn("Journal operation {} has failed ({}): {}", id, state, error, expected ? null : cause);
    return new Operation(id, running.request(), state, Optional.empty(), Optional.of(error));
  }

  /** Moves the operation to the end, so that a long one is not evicted as soon as it finishes. */
  private synchronized void update(Operation operation) {
    byId.remove(operation.id());
    byId.put(operation.id(), operation);
  }

  synchronized Optional<Operation> find(String id) {
    return Optional.ofNullable(byId.get(id));
  }

  /** Returns the operations in the order of their last change. */
  synchronized List<Operation> all() {
    return List.copyOf(byId.values());
  }
}
