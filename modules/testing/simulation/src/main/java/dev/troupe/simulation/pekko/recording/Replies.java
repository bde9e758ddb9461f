package dev.troupe.simulation.pekko.recording;

import dev.troupe.simulation.explain.Description;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.internal.adapter.ActorRefAdapter;
import org.apache.pekko.pattern.PromiseActorRef;
import org.apiguardian.api.API;
import scala.concurrent.ExecutionContext;
import scala.util.Try;

/** Observes the outcome of an {@code ask}, whose reply passes no mailbox. */
@API(status = API.Status.INTERNAL)
public final class Replies {

  /** Adds no step, so the run does not change. */
  private static final ExecutionContext INLINE = ExecutionContext.fromExecutor(Runnable::run);

  private Replies() {}

  /** Calls the observer in the step that completes the ask, if the request belongs to one. */
  public static void observe(Object request, Consumer<Try<Object>> observer) {
    for (Field field : request.getClass().getDeclaredFields()) {
      if (!Modifier.isStatic(field.getModifiers())
          && field.trySetAccessible()
          && Description.read(field, request) instanceof ActorRefAdapter<?> replyTo
          && replyTo.classicRef() instanceof PromiseActorRef ask) {
        ask.result()
            .future()
            .onComplete(
                outcome -> {
                  observer.accept(outcome);
                  return null;
                },
                INLINE);
      }
    }
  }
}
