package dev.troupe.management.api;

import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/**
 * The unfinished requests to one endpoint of this node that carry an {@link IdempotencyKey}. A
 * concurrent retry gets 409, as the draft specifies. Other nodes do not know these requests, so a
 * retry there waits and gets the same response.
 */
final class InFlightRequests {

  private final Set<String> keys = ConcurrentHashMap.newKeySet();

  /**
   * @param key the header, if it was sent
   * @param request executes the request
   */
  CompletionStage<Response> answer(
      Optional<String> key, Supplier<CompletionStage<Response>> request) {
    if (key.isEmpty()) {
      return request.get();
    }
    if (!keys.add(key.get())) {
      throw new RequestFailed(
          409,
          "%s: the request with %s is still in progress; retry after it has completed"
              .formatted(Endpoints.IDEMPOTENCY_KEY, key.get()));
    }
    try {
      return request.get().whenComplete((answer, failure) -> keys.remove(key.get()));
    } catch (RuntimeException e) {
      keys.remove(key.get());
      throw e;
    }
  }
}
