package dev.troupe.simulation.pekko;

import dev.troupe.simulation.kernel.CallerFrame;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Stream;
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

  private static final Pattern RECOVERING =
      Pattern.compile("org\\.apache\\.pekko\\.persistence\\.typed\\..*\\.(Replaying|Recovering)");
  private static final Pattern LIBRARY =
      Pattern.compile("(java|jdk|sun|scala|org\\.apache\\.pekko|com\\.fasterxml|dev\\.troupe)\\.");

  private final StorageStops stops = new StorageStops();
  private boolean isTolerated;
  private final HandledFailures handled;

  StorageFailures(HandledFailures handled) {
    this.handled = handled;
  }

  public static boolean isOfStorage(Throwable thrown) {
    if (thrown instanceof JournalFailureException || thrown instanceof DurableStateStoreException) {
      return Stream.iterate(thrown, Objects::nonNull, Throwable::getCause)
          .noneMatch(StorageFailures::isOfUsersHandler);
    }
    return thrown != null && isOfStorage(thrown.getCause());
  }

  /**
   * During a recovery, Pekko wraps the exceptions of an actor's handlers like those of its journal.
   */
  private static boolean isOfUsersHandler(Throwable cause) {
    boolean hasUsersFrame = false;
    for (StackTraceElement frame : CallerFrame.ofStep(cause.getStackTrace()).toList()) {
      if (RECOVERING.matcher(frame.getClassName()).lookingAt()) {
        return hasUsersFrame;
      }
      hasUsersFrame |= !LIBRARY.matcher(frame.getClassName()).lookingAt();
    }
    return false;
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
