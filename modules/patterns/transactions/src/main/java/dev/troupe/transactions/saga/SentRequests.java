package dev.troupe.transactions.saga;

import dev.troupe.core.idempotent.RequestKey;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.apache.pekko.Done;

/**
 * Withdraws the copies of a request that are buffered while no node runs its participant. A service
 * that has restarted would perform a settled request again.
 */
final class SentRequests {
  private final Map<RequestKey, Map<RequestKey, CompletableFuture<Done>>> bySaga =
      new LinkedHashMap<>();

  /** Returns a future that completes when the request must no longer be delivered. */
  CompletableFuture<Done> add(PendingRequest asked) {
    return bySaga
        .computeIfAbsent(asked.id(), any -> new LinkedHashMap<>())
        .computeIfAbsent(asked.request().key(), any -> new CompletableFuture<>());
  }

  /** Withdraws the saga's requests that are no longer in flight. */
  void withdrawEnded(Progress saga) {
    var requests = bySaga.get(saga.id());
    if (requests != null) {
      var ended = new LinkedHashSet<>(requests.keySet());
      saga.inFlight().forEach(step -> ended.remove(step.request().orElseThrow().key()));
      ended.forEach(key -> Objects.requireNonNull(requests.remove(key)).complete(Done.done()));
    }
  }

  void withdraw(RequestKey saga) {
    Optional.ofNullable(bySaga.remove(saga)).ifPresent(SentRequests::completeAll);
  }

  void withdrawAll() {
    bySaga.values().forEach(SentRequests::completeAll);
    bySaga.clear();
  }

  private static void completeAll(Map<RequestKey, CompletableFuture<Done>> requests) {
    requests.values().forEach(it -> it.complete(Done.done()));
  }
}
