package dev.troupe.core.actor;

import java.time.Duration;
import org.apache.pekko.actor.Cancellable;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.DispatcherSelector;
import org.apiguardian.api.API;
import scala.concurrent.ExecutionContextExecutor;

/**
 * Troupe's own dispatchers, on which nothing waits behind the application. Code on {@link
 * #DISPATCHER} must not block, call the application, or complete a stage that the application has:
 * its callbacks would run there.
 */
@API(status = API.Status.INTERNAL)
public final class OwnThreads {

  /** For election timers, lease renewals and timeouts. A child actor does not inherit it. */
  public static final DispatcherSelector DISPATCHER =
      DispatcherSelector.fromConfig("troupe.dispatcher");

  /** For Troupe's file I/O. */
  public static final DispatcherSelector FILES =
      DispatcherSelector.fromConfig("troupe.file-dispatcher");

  private OwnThreads() {}

  /** Returns the executor of {@link #DISPATCHER}. */
  public static ExecutionContextExecutor executor(ActorSystem<?> system) {
    return system.dispatchers().lookup(DISPATCHER);
  }

  /** Like {@link Actors#start}, on {@link #DISPATCHER}. */
  public static <M> ActorRef<M> start(ActorSystem<?> system, String name, Behavior<M> behavior) {
    return system.systemActorOf(Actors.resuming(behavior), name, DISPATCHER);
  }

  /** Like {@link Actors#schedule}, on {@link #DISPATCHER}. */
  public static Cancellable schedule(ActorSystem<?> system, Duration delay, Runnable task) {
    return system.scheduler().scheduleOnce(delay, task, executor(system));
  }
}
