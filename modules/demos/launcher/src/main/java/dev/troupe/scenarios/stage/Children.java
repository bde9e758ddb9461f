package dev.troupe.scenarios.stage;

import dev.troupe.core.actor.Actors;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/** Spawns child actors so that none can fail unnoticed. */
public final class Children {

  private Children() {}

  /** Spawns a child that stops after one request. Its exceptions are logged, and it continues. */
  public static <T> ActorRef<T> forOneRequest(ActorContext<?> parent, Behavior<T> child) {
    return parent.spawnAnonymous(Actors.resuming(child));
  }

  /** Spawns a child that handles one reply and stops. */
  public static <T> ActorRef<T> onReply(ActorContext<?> parent, Consumer<T> handler) {
    return forOneRequest(
        parent,
        Behaviors.receiveMessage(
            reply -> {
              handler.accept(reply);
              return Behaviors.stopped();
            }));
  }
}
