package dev.troupe.replication;

import dev.troupe.core.admission.Admission;
import dev.troupe.core.extension.StoppedNode;
import dev.troupe.core.extension.UnavailableException;
import dev.troupe.core.runner.StageTracker;
import dev.troupe.replication.store.Level;
import dev.troupe.replication.store.StoreSettings;
import java.time.Duration;
import java.util.EnumMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.typed.ActorSystem;

/**
 * Admits the application's calls to the store. An outage affects only some levels and keys. So each
 * level has its own {@link Admission}, and there is no window, which requests to a dead replica
 * would fill. Thread-safe.
 */
final class StoreCalls {
  /** The store's other failures are wrapped too, and callers may rely on that. */
  private static final class ShedException extends CompletionException {
    ShedException(UnavailableException cause) {
      super(cause.getMessage(), cause);
    }

    @Override
    public synchronized Throwable fillInStackTrace() {
      return this;
    }
  }

  private final ActorSystem<?> system;
  private final Map<Level, Admission> admissions = new EnumMap<>(Level.class);
  private final Duration timeout;

  StoreCalls(ActorSystem<?> system, StoreSettings settings) {
    this.system = system;
    this.timeout = settings.timeout();
    for (Level level : Level.values()) {
      admissions.put(level, new Admission(system, "store", open -> open >= settings.maxRequests()));
    }
  }

  /** Admits a call with all its requests, so that it is never shed halfway. */
  <T> CompletionStage<T> run(Level level, Callable<CompletionStage<T>> call) {
    Admission admission = Objects.requireNonNull(admissions.get(level));
    return StageTracker.track(
        () ->
            StoppedNode.guard(system, () -> admission.run(timeout, call))
                .exceptionallyCompose(StoreCalls::wrapped));
  }

  private static <T> CompletionStage<T> wrapped(Throwable failure) {
    return CompletableFuture.failedFuture(
        failure instanceof UnavailableException shed ? new ShedException(shed) : failure);
  }
}
