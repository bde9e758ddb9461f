package dev.troupe.core.runner;

import dev.troupe.core.live.ExitCodes;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.apache.pekko.Done;
import org.apache.pekko.actor.Cancellable;
import org.apache.pekko.actor.CoordinatedShutdown;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apiguardian.api.API;

/** Makes a coordinated shutdown wait until open calls have ended, and their outcomes are stored. */
@API(status = API.Status.INTERNAL)
public final class ShutdownDrain {
  /** Defined by {@code troupe.conf}, just before {@code service-stop}. */
  private static final String PHASE = "troupe-drain";

  /** Defined by {@code troupe.conf}, just after {@code service-stop}. */
  private static final String LAST_PHASE = "troupe-handover";

  private ShutdownDrain() {}

  /**
   * Awaits a drain in the phase {@code troupe-drain}, if that exists and the shutdown is planned. A
   * node that has failed or was downed must not linger. So the caller also needs a task in one of
   * Pekko's own, shorter phases.
   */
  public static Cancellable whenPlanned(
      ActorSystem<?> system, String name, Supplier<? extends CompletionStage<?>> drain) {
    return hasPhase(system, PHASE)
        ? inPhase(system, PHASE, name, drain)
        : Cancellable.alreadyCancelled();
  }

  /**
   * Awaits a task of a planned shutdown once this node has stopped its work, and while it is still
   * a member of the cluster.
   */
  public static Cancellable afterWork(
      ActorSystem<?> system, String name, Supplier<? extends CompletionStage<?>> task) {
    return inPhase(system, lastPhase(system), name, task);
  }

  /** Returns how long a task of {@link #afterWork} is awaited. */
  public static Duration timeAfterWork(ActorSystem<?> system) {
    return Duration.ofNanos(CoordinatedShutdown.get(system).timeout(lastPhase(system)).toNanos());
  }

  private static String lastPhase(ActorSystem<?> system) {
    return hasPhase(system, LAST_PHASE)
        ? LAST_PHASE
        : CoordinatedShutdown.PhaseBeforeClusterShutdown();
  }

  public static boolean hasPhase(ActorSystem<?> system, String phase) {
    return system.settings().config().hasPath("pekko.coordinated-shutdown.phases." + phase);
  }

  /** Awaits a task in this phase, if the shutdown is planned. */
  public static Cancellable inPhase(
      ActorSystem<?> system,
      String phase,
      String name,
      Supplier<? extends CompletionStage<?>> drain) {
    var shutdown = CoordinatedShutdown.get(system);
    Supplier<CompletionStage<Done>> task =
        () ->
            shutdown.getShutdownReason().filter(it -> ExitCodes.isFailure(system, it)).isPresent()
                ? CompletableFuture.completedStage(Done.done())
                : drain.get().handle((result, failure) -> Done.done());
    return shutdown.addCancellableTask(phase, name, task);
  }

  /**
   * Completes when the current calls of these kinds have ended. A service that they may use, such
   * as locks, stops only then.
   */
  public static CompletionStage<?> afterCalls(ActorSystem<?> system, String... kinds) {
    return CompletableFuture.allOf(
        CallEnvironment.INSTANCE.in(system).unfinished().stream()
            .filter(it -> List.of(kinds).contains(it.kind()))
            .map(it -> it.result().handle((value, failure) -> Done.done()).toCompletableFuture())
            .toArray(CompletableFuture<?>[]::new));
  }
}
