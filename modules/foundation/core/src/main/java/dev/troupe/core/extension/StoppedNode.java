package dev.troupe.core.extension;

import dev.troupe.pekko.Guardian;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apiguardian.api.API;

/** Fails the requests to a node that has stopped, which would otherwise look like an outage. */
@API(status = API.Status.INTERNAL)
public final class StoppedNode {
  private StoppedNode() {}

  /** Makes the request, or fails at once with an {@link UnavailableException}. */
  public static <T> CompletionStage<T> guard(
      ActorSystem<?> system, Supplier<? extends CompletionStage<T>> request) {
    return hasStopped(system)
        ? CompletableFuture.failedFuture(
            new UnavailableException(
                "This node has stopped, so the request was not sent. Retry it on another node, or after a restart"))
        : request.get();
  }

  /** The guardian stops first, with or without a coordinated shutdown. */
  public static boolean hasStopped(ActorSystem<?> system) {
    return Guardian.isTerminated(system);
  }
}
