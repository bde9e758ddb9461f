package dev.troupe.simulation.pekko;

import org.apache.pekko.actor.ActorCell;
import org.apache.pekko.actor.ActorPaths;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.ActorRefWithCell;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.persistence.typed.internal.JournalFailureException;
import org.apache.pekko.persistence.typed.state.internal.DurableStateStoreException;
import org.apiguardian.api.API;

/**
 * Can let a failure of storage stop an actor whose parent watches it, and so can start it again. A
 * shard does so for its entities, but a singleton's manager does not.
 */
@API(status = API.Status.INTERNAL)
public final class StorageFailures {
  /** Troupe's own actors with this prefix start their children again. */
  private static final String PARTITION_HOST = "troupe-partitions-";

  private boolean isTolerated;
  private final HandledFailures handled;

  StorageFailures(HandledFailures handled) {
    this.handled = handled;
  }

  public static boolean isOfStorage(Throwable thrown) {
    return thrown instanceof JournalFailureException
        || thrown instanceof DurableStateStoreException
        || thrown != null && isOfStorage(thrown.getCause());
  }

  public void tolerate() {
    isTolerated = true;
  }

  /** Returns whether the run goes on. */
  boolean accepts(ActorRef actor, Throwable thrown) {
    boolean accepts =
        (isTolerated || actor.path().parent().name().startsWith(PARTITION_HOST))
            && isOfStorage(thrown)
            && canBeStartedAgain(actor);
    if (accepts) {
      handled.add("an actor stopped", thrown);
    }
    return accepts;
  }

  /** Applies the same rule to a running actor of a real system. */
  public static boolean canBeStartedAgain(ActorSystem system, String path) {
    var provider = ((ExtendedActorSystem) system).provider();
    return canBeStartedAgain(provider.resolveActorRef(ActorPaths.fromString(path)));
  }

  private static boolean canBeStartedAgain(ActorRef actor) {
    return actor instanceof ActorRefWithCell child
        && child.getParent() instanceof ActorRefWithCell ref
        && ref.underlying() instanceof ActorCell parent
        && (parent.isWatching(actor) || parent.isTerminating())
        && !ActorLocations.isSingleton(actor.path());
  }
}
