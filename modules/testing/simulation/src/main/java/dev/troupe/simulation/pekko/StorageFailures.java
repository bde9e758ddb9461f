package dev.troupe.simulation.pekko;

import dev.troupe.core.actor.JournalOutages;
import dev.troupe.core.extension.UnavailableException;
import java.sql.SQLException;
import java.sql.SQLTransientException;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeoutException;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.pattern.CircuitBreakerOpenException;
import org.apache.pekko.persistence.RecoveryTimedOut;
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

  /** Pekko and the drivers of databases report an outage with these. */
  private static final List<Class<? extends Throwable>> OUTAGES =
      List.of(
          TimeoutException.class,
          CircuitBreakerOpenException.class,
          RecoveryTimedOut.class,
          UnavailableException.class,
          SQLTransientException.class);

  /**
   * Troupe's journals, and the disks and the database below them, report an outage with the JDK's
   * types.
   */
  private static final Pattern STORAGE =
      Pattern.compile(
          "dev\\.troupe\\.(log|journal|clusterjournal|consensus|simulation\\.(disk|database)|harness\\.injection)\\.");

  private static final Pattern PLATFORM = Pattern.compile("(java|jdk|sun|scala)\\.");
  private static final String SQL_CONNECTION_ERRORS = "08";
  private static final int MAX_CAUSES = 20;

  private final StorageStops stops = new StorageStops();
  private boolean isTolerated;
  private boolean isStrict;
  private final HandledFailures handled;

  StorageFailures(HandledFailures handled) {
    this.handled = handled;
  }

  /** Returns whether Pekko has reported it as a failure of a journal or a state store. */
  public static boolean isOfStorage(Throwable thrown) {
    return causes(thrown).anyMatch(StorageFailures::isWrapper);
  }

  /**
   * Returns whether the storage was out of service. Pekko reports the exceptions of an actor's own
   * handlers, adapters and serializers as failures of storage too, so an unknown cause is no
   * outage.
   */
  public static boolean isOutage(Throwable thrown) {
    if (!isOfStorage(thrown)) {
      return false;
    }
    Throwable root = rootOf(thrown);
    return causes(thrown).anyMatch(StorageFailures::reportsAnOutage)
        || (isThrownByStorage(root) && root.getClass() != IllegalArgumentException.class);
  }

  private static boolean reportsAnOutage(Throwable cause) {
    return OUTAGES.stream().anyMatch(it -> it.isInstance(cause))
        || (cause instanceof SQLException sql
            && String.valueOf(sql.getSQLState()).startsWith(SQL_CONNECTION_ERRORS));
  }

  private static boolean isThrownByStorage(Throwable root) {
    return Stream.of(root.getStackTrace())
        .map(StackTraceElement::getClassName)
        .dropWhile(it -> PLATFORM.matcher(it).lookingAt())
        .limit(1)
        .anyMatch(it -> STORAGE.matcher(it).lookingAt());
  }

  static Throwable rootOf(Throwable thrown) {
    return causes(thrown).toList().getLast();
  }

  private static boolean isWrapper(Throwable thrown) {
    return thrown instanceof JournalFailureException
        || thrown instanceof DurableStateStoreException;
  }

  private static Stream<Throwable> causes(Throwable thrown) {
    return Stream.iterate(thrown, Objects::nonNull, Throwable::getCause).limit(MAX_CAUSES);
  }

  public void tolerate() {
    isTolerated = true;
  }

  /** Tolerates only outages, and also watches supervised and classic persistent actors. */
  public void beStrict() {
    isStrict = true;
  }

  /** Returns whether it is the application's exception, which Pekko reports as one of storage. */
  boolean isOfApplication(Throwable thrown) {
    return isStrict && isOfStorage(thrown) && !isOutage(thrown);
  }

  boolean isStrict() {
    return isStrict;
  }

  /** See {@link StorageStops#causeOf}. */
  Throwable causeOf(ActorRef actor, Throwable thrown) {
    return stops.causeOf(actor, thrown);
  }

  private static boolean isStartedAgainByTroupe(ActorRef actor) {
    return actor.path().parent().name().startsWith(PARTITION_HOST)
        || actor.path().name().equals(JournalOutages.CHILD);
  }

  /** Returns whether the run goes on. */
  boolean accepts(ActorRef actor, Throwable thrown) {
    boolean accepts =
        (isStartedAgainByTroupe(actor)
                ? isOfStorage(thrown)
                : isTolerated && (isStrict ? isOutage(thrown) : isOfStorage(thrown)))
            && stops.canBeStartedAgain(actor, thrown);
    if (accepts) {
      handled.add("an actor stopped", thrown);
    }
    return accepts;
  }
}
