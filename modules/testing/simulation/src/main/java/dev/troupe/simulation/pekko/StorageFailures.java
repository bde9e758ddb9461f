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

  /** These classes of Pekko call the application's serializers, adapters and replay handlers. */
  private static final Pattern CALLS_APPLICATION =
      Pattern.compile(
          "org\\.apache\\.pekko\\.(serialization\\.|persistence\\..*\\.(WriteJournalBase|Replaying|Recovering))");

  /** These call a journal or a state store, also in the call that ends a recovery. */
  private static final Pattern CALLS_STORAGE =
      Pattern.compile("org\\.apache\\.pekko\\.persistence\\.typed\\..*Interactions");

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
            .noneMatch(StorageFailures::aroseInTheApplication);
  }

  private static boolean aroseInTheApplication(Throwable cause) {
    return CallerFrame.ofStep(cause.getStackTrace())
        .map(StackTraceElement::getClassName)
        .takeWhile(it -> !CALLS_STORAGE.matcher(it).lookingAt())
        .anyMatch(it -> CALLS_APPLICATION.matcher(it).lookingAt());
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
