package dev.troupe.core.live;

import dev.troupe.core.actor.Actors;
import dev.troupe.core.actor.PerSystem;
import dev.troupe.core.trace.Trace;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.pekko.actor.CoordinatedShutdown;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.Cluster;
import org.apiguardian.api.API;

/** Shuts down a node that can serve again only as a new member. */
@API(status = API.Status.INTERNAL)
public final class Exit {

  /** Until this member sees itself as down, a shutdown would wait for a graceful handover. */
  private static final Duration UNTIL_DOWN = Duration.ofMillis(300);

  /** Only the first reason is the cause: the watchdog also notices the downing that follows. */
  private static final PerSystem<AtomicBoolean> IS_REPORTED =
      new PerSystem<>(system -> new AtomicBoolean());

  private Exit() {}

  /** Downs this member and shuts down, with exit code 255. */
  public static <T> Behavior<T> because(ActorSystem<?> system, Trace trace, String reason) {
    var shutdown = CoordinatedShutdown.get(system);
    var running = shutdown.getShutdownReason();
    if (running.stream().allMatch(CoordinatedShutdown.clusterDowningReason()::equals)
        && !IS_REPORTED.in(system).getAndSet(true)) {
      trace.emit("node-exiting", "reason", reason);
    }
    if (running.isEmpty()) {
      var cluster = Cluster.get(system);
      cluster.down(cluster.selfAddress());
      Actors.schedule(
          system, UNTIL_DOWN, () -> shutdown.runAll(CoordinatedShutdown.clusterDowningReason()));
    }
    return Behaviors.stopped();
  }
}
