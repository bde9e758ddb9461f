package dev.troupe.transactions.saga;

import dev.troupe.core.idempotent.RequestKey;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.apache.pekko.Done;

/**
 * Withdraws the copies of a request that are buffered while no node runs its participant. A service
 * that has restarted would perform a settled request again.
 */
final class SentRequests {
  private final Map<RequestKey, Map<String, CompletableFuture<Done>>> bySaga =
      new LinkedHashMap<>();

  /** Returns a future that completes when the request must no longer be delivered. */
  CompletableFuture<Done> add(PendingRequest asked) {
    return bySaga
        .computeIfAbsent(asked.id(), any -> new LinkedHashMap<>())
        .computeIfAbsent(asked.name(), any -> new CompletableFuture<>());
  }

  void withdraw(RequestKey saga, String step) {
    Optional.ofNullable(bySaga.get(saga))
        .map(steps -> steps.remove(step))
        .ifPresent(it -> it.complete(Done.done()));
  }

  void withdraw(RequestKey saga) {
    Optional.ofNullable(bySaga.remove(saga)).ifPresent(SentRequests::completeAll);
  }

  void withdrawAll() {
    bySaga.values().forEach(SentRequests::completeAll);
    bySaga.clear();
  }

  private static void completeAll(Map<String, CompletableFuture<Done>> steps) {
    steps.values().forEach(it -> it.complete(Done.done()));
  }
}
