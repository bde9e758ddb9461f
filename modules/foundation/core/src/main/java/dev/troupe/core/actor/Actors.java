package dev.troupe.core.actor;

import java.util.function.BiFunction;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.ChildFailed;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;
import org.apiguardian.api.API;

/** Creates behaviors and children. */
@API(status = API.Status.INTERNAL)
public final class Actors {
  private Actors() {}

  /** Returns a behavior that is created from the actor's context and timers when it starts. */
  public static <M> Behavior<M> withTimers(
      BiFunction<ActorContext<M>, TimerScheduler<M>, Behavior<M>> factory) {
    return Behaviors.setup(
        context -> Behaviors.withTimers(timers -> factory.apply(context, timers)));
  }

  /** Spawns a child, whose termination the parent must handle or fail with. */
  public static <M> ActorRef<M> spawnWatched(
      ActorContext<?> parent, Behavior<M> behavior, String name) {
    ActorRef<M> child = parent.spawn(behavior, name);
    parent.watch(child);
    return child;
  }

  /** Fails the parent with its child's cause, which the node reports when it exits. */
  public static <M> Behavior<M> failWith(ChildFailed child) {
    throw new IllegalStateException(child.getRef().path() + " failed", child.cause());
  }
}
