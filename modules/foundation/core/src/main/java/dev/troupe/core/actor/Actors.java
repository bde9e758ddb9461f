package dev.troupe.core.actor;

import java.time.Duration;
import java.util.function.BiFunction;
import org.apache.pekko.actor.Cancellable;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.ChildFailed;
import org.apache.pekko.actor.typed.Props;
import org.apache.pekko.actor.typed.SupervisorStrategy;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;
import org.apiguardian.api.API;

/** Creates behaviors, starts actors, and schedules tasks. */
@API(status = API.Status.INTERNAL)
public final class Actors {
  /** The cap on delays that users choose: Pekko's scheduler rejects more than 248 days. */
  public static final Duration MAX_DELAY = Duration.ofDays(200);

  private Actors() {}

  /** Returns a behavior that is created from the actor's context and timers when it starts. */
  public static <M> Behavior<M> withTimers(
      BiFunction<ActorContext<M>, TimerScheduler<M>, Behavior<M>> factory) {
    return Behaviors.setup(
        context -> Behaviors.withTimers(timers -> factory.apply(context, timers)));
  }

  /** Makes an actor log an exception and continue with its next message. */
  public static <M> Behavior<M> resuming(Behavior<M> behavior) {
    return Behaviors.supervise(behavior).onFailure(SupervisorStrategy.resume());
  }

  /** Starts a {@link #resuming} system actor. */
  public static <M> ActorRef<M> start(ActorSystem<?> system, String name, Behavior<M> behavior) {
    return system.systemActorOf(resuming(behavior), name, Props.empty());
  }

  /** Runs a task once, on the default dispatcher. */
  public static Cancellable schedule(ActorSystem<?> system, Duration delay, Runnable task) {
    return system.scheduler().scheduleOnce(delay, task, system.executionContext());
  }

  /** Returns the delay, but at most {@link #MAX_DELAY}. */
  public static Duration capped(Duration delay) {
    return delay.compareTo(MAX_DELAY) > 0 ? MAX_DELAY : delay;
  }

  /** Spawns a child, whose termination the parent must handle or fail with. */
  public static <M> ActorRef<M> spawnWatched(
      ActorContext<?> parent, Behavior<M> behavior, String name) {
    return spawnWatched(parent, behavior, name, Props.empty());
  }

  public static <M> ActorRef<M> spawnWatched(
      ActorContext<?> parent, Behavior<M> behavior, String name, Props props) {
    ActorRef<M> child = parent.spawn(behavior, name, props);
    parent.watch(child);
    return child;
  }

  /** Fails the parent with its child's cause, which the node reports when it exits. */
  public static <M> Behavior<M> failWith(ChildFailed child) {
    throw new IllegalStateException(child.getRef().path() + " failed", child.cause());
  }
}
