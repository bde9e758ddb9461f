package dev.troupe.clusterjournal.backup;

import dev.troupe.core.actor.OwnThreads;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.japi.function.Effect;
import org.apiguardian.api.API;

/** Runs file I/O on Troupe's dispatcher for files. */
@API(status = API.Status.INTERNAL)
public final class Blocking {

  private Blocking() {}

  public static <T> CompletionStage<T> call(ActorSystem<?> system, Callable<T> call) {
    var result = new CompletableFuture<T>();
    Runnable task =
        () -> {
          try {
            result.complete(call.call());
          } catch (Exception e) {
            result.completeExceptionally(e);
          }
        };
    system.dispatchers().lookup(OwnThreads.FILES).execute(task);
    return result;
  }

  public static CompletionStage<Done> run(ActorSystem<?> system, Effect action) {
    return call(
        system,
        () -> {
          action.apply();
          return Done.getInstance();
        });
  }
}
