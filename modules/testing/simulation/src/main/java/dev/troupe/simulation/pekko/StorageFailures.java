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

  /** An exception that arises in these classes comes from an actor or a serializer. */
  private static final Pattern OUTSIDE_STORAGE =
      Pattern.compile(
          "org\\.apache\\.pekko\\.(serialization|persistence\\.typed\\..*\\.(Replaying|Recovering))");

  private final StorageStops stops = new StorageStops();
  private boolean isTolerated;
  private final HandledFailures handled;

  StorageFailures(HandledFailures handled) {
    this.handled = handled;
  }

  /**
   * Returns whether a journal or a state store has failed. During a recovery, Pekko wraps the
   * exceptions of an actor's own handlers, adapters and serializers in the same way.
   */
  public static boolean isOfStorage(Throwable thrown) {
    return causes(thrown).anyMatch(StorageFailures::isWrapper)
        && causes(thrown)
            .dropWhile(it -> !isWrapper(it))
            .filter(it -> !isWrapper(it))
            .flatMap(it -> CallerFrame.ofStep(it.getStackTrace()))
            .noneMatch(it -> OUTSIDE_STORAGE.matcher(it.getClassName()).lookingAt());
  }

  private static boolean isWrapper(Throwable thrown) {
    return thrown instanceof JournalFailureException
        || thrown instanceof DurableStateStoreException;
  }

  private static Stream<Throwable> causes(Throwable thrown) {
    return Stream.iterate(thrown, Objects::nonNull, Throwable::getCause);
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
        (actor.path().parent().name().startsWith(PARTITION_HOST)
                ? causes(thrown).anyMatch(StorageFailures::isWrapper)
                : isTolerated && isOfStorage(thrown))
            && stops.canBeStartedAgain(actor, thrown);
    if (accepts) {
      handled.add("an actor stopped", thrown);
    }
    return accepts;
  }
}
