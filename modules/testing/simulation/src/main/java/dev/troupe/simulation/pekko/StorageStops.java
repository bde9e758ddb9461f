package dev.troupe.simulation.pekko;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.pekko.actor.ActorCell;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.ActorRefWithCell;
import org.apache.pekko.actor.typed.DeathPactException;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apiguardian.api.API;

/**
 * Decides whether an actor that a failure of storage has stopped can be started again, in the
 * simulation and on a real JVM. Thread-safe.
 */
@API(status = API.Status.INTERNAL)
public final class StorageStops {
  private final Map<ActorRef, Throwable> leftToParents =
      new ConcurrentHashMap<>(); // never iterated

  /**
   * Returns whether it is a sharded entity, or its parent watches it. A shard that is moving no
   * longer watches its entities. A singleton's manager watches, but starts nothing.
   */
  public boolean canBeStartedAgain(ActorRef actor, Throwable failure) {
    boolean isWatched =
        actor instanceof ActorRefWithCell child
            && child.getParent() instanceof ActorRefWithCell ref
            && ref.underlying() instanceof ActorCell parent
            && (parent.isWatching(actor)
                || parent.isTerminating()
                || ActorLocations.isShard(parent))
            && !ActorLocations.isSingleton(actor.path());
    if (isWatched) {
      leftToParents.put(actor, failure);
    }
    return isWatched;
  }

  /**
   * Returns the failure of storage if the actor stops with the child that it should have started
   * again. Otherwise returns what it has thrown.
   */
  public Throwable causeOf(ActorRef actor, Throwable thrown) {
    return thrown instanceof DeathPactException pact
            && pact.getRef().path().parent().equals(actor.path())
        ? leftToParents.getOrDefault(Adapter.toClassic(pact.getRef()), thrown)
        : thrown;
  }
}
