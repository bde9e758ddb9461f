package dev.troupe.simulation.pekko;

import org.apache.pekko.actor.ActorRef;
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

  private final StorageStops stops = new StorageStops();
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

  /** See {@link StorageStops#causeOf}. */
  Throwable causeOf(ActorRef actor, Throwable thrown) {
    return stops.causeOf(actor, thrown);
  }

  /** Returns whether the run goes on. */
  boolean accepts(ActorRef actor, Throwable thrown) {
    boolean accepts =
        (isTolerated || actor.path().parent().name().startsWith(PARTITION_HOST))
            && isOfStorage(thrown)
            && stops.canBeStartedAgain(actor, thrown);
    if (accepts) {
      handled.add("an actor stopped", thrown);
    }
    return accepts;
  }
}
