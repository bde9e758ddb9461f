package dev.troupe.core.runner;

import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.Done;
import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;

/**
 * The calls that are unfinished, or whose success is not stored yet. If an item comes up again on
 * this node, its new attempt adopts such a call instead of repeating it. Thread-safe.
 *
 * @param <K> identifies an item
 */
@API(status = API.Status.INTERNAL)
public final class UnsavedCalls<K> {
  /** An item that another node has settled never comes up again, so the oldest are evicted. */
  private static final int MAX_SUCCESSES = 10_000;

  private record Unfinished(Call<?> call, CompletableFuture<Done> outcome) {}

  private final Map<K, Unfinished> unfinished = new LinkedHashMap<>();
  private final SequencedSet<K> successes = new LinkedHashSet<>();

  /** Returns the outcome of the item's call, unless it needs a new one. */
  public synchronized Optional<CompletionStage<Done>> find(K item) {
    return successes.contains(item)
        ? Optional.of(CompletableFuture.completedStage(Done.done()))
        : Optional.ofNullable(unfinished.get(item)).map(Unfinished::outcome);
  }

  /**
   * Tracks a new call, and returns its outcome. That is also a success as soon as an abandoned call
   * of the item succeeds.
   *
   * @param onSuccessAfterAbandonment runs once {@link #find} reports that success
   */
  public CompletionStage<Done> add(K item, Call<?> call, Runnable onSuccessAfterAbandonment) {
    var entry = new Unfinished(call, new CompletableFuture<>());
    synchronized (this) {
      unfinished.put(item, entry);
    }
    call.result().whenComplete((value, failure) -> ended(item, entry, failure));
    call.onSuccessAfterAbandonment(
        value -> {
          succeeded(item)
              .ifPresent(
                  later -> {
                    later.outcome().complete(Done.done());
                    later.call().withdraw();
                  });
          onSuccessAfterAbandonment.run();
        });
    return entry.outcome();
  }

  private void ended(K item, Unfinished entry, @Nullable Throwable failure) {
    synchronized (this) {
      if (unfinished.remove(item, entry) && failure == null) {
        succeeded(item);
      }
    }
    if (failure == null) {
      entry.outcome().complete(Done.done());
    } else {
      entry.outcome().completeExceptionally(failure);
    }
  }

  /** Returns the call that this success makes unnecessary. */
  private synchronized Optional<Unfinished> succeeded(K item) {
    successes.add(item);
    if (successes.size() > MAX_SUCCESSES) {
      successes.removeFirst();
    }
    return Optional.ofNullable(unfinished.remove(item));
  }

  /** Evicts a success that is stored now. */
  public synchronized void saved(K item) {
    successes.remove(item);
  }

  /** Evicts all successes, so that their items can be repeated. */
  public synchronized void clear() {
    successes.clear();
  }

  /** Withdraws the calls that have not started, and completes when the others have ended. */
  public CompletionStage<Done> drain() {
    List<Unfinished> all;
    synchronized (this) {
      all = List.copyOf(unfinished.values());
    }
    all.reversed().forEach(it -> it.call().withdraw()); // Each frees a permit for a later one.
    return CompletableFuture.allOf(
            all.stream().map(Unfinished::outcome).toArray(CompletableFuture<?>[]::new))
        .handle((none, failure) -> Done.done());
  }
}
