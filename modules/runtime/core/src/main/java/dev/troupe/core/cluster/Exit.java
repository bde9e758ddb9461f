package dev.troupe.core.cluster;

import org.apache.pekko.actor.CoordinatedShutdown;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apiguardian.api.API;

/** Shuts down a node that can serve again only as a new member. */
@API(status = API.Status.INTERNAL)
public final class Exit {

  private Exit() {}

  /** Shuts down like a downed member: without leaving the cluster, and with exit code 255. */
  public static <T> Behavior<T> because(ActorSystem<?> system, String reason) {
    var shutdown = CoordinatedShutdown.get(system);
    if (shutdown.getShutdownReason().isEmpty()) {
      system.log().warn("{}: this node exits, and rejoins when it is restarted", reason);
      shutdown.runAll(CoordinatedShutdown.clusterDowningReason());
    }
    return Behaviors.stopped();
  }
}
