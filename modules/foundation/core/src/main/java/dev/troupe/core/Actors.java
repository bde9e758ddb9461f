package dev.troupe.core;

import java.time.Duration;
import java.util.function.BiFunction;
import org.apache.pekko.actor.Cancellable;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.Props;
import org.apache.pekko.actor.typed.SupervisorStrategy;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;
import org.apiguardian.api.API;

/** The usual ways to set up, supervise and schedule. */
@API(status = API.Status.INTERNAL)
public final class Actors {

  /** The cap on delays that users choose: Pekko's scheduler rejects more than 248 days. */
  public static final Duration MAX_DELAY = Duration.ofDays(200);

  private Actors() {}

  /** Like {@link Behaviors#setup}, for an actor that has timers. */
  public static <M> Behavior<M> withTimers(
      BiFunction<ActorContext<M>, TimerScheduler<M>, Behavior<M>> setup) {
    return Behaviors.setup(context -> Behaviors.withTimers(timers -> setup.apply(context, timers)));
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
}
