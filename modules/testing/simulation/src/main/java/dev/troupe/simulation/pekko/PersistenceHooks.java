package dev.troupe.simulation.pekko;

import org.apache.pekko.actor.typed.internal.UnstashException;
import org.apache.pekko.persistence.typed.internal.JournalFailureException;
import org.apiguardian.api.API;

/**
 * Receives the failures of persistent actors for which Pekko fails no actor, in the simulation and
 * on a real JVM. An agent adds these calls to Pekko; see {@code PersistenceSites}.
 */
@API(status = API.Status.INTERNAL)
public final class PersistenceHooks {
  private static final String CLASSIC = "a classic persistent actor has failed";

  private PersistenceHooks() {}

  /** Called when a typed supervisor sees a failure. No restart repairs a broken recovery. */
  public static void supervises(Object thrown) {
    Throwable failure = UnstashException.unwrap((Throwable) thrown);
    if (StorageFailures.isOfStorage(failure) && !StorageFailures.isOutage(failure)) {
      fails(failure);
    }
  }

  /** Called when a recovery or a write has failed, after which a classic actor stops itself. */
  public static void stopsClassic(Object cause) {
    fails(new JournalFailureException(CLASSIC, (Throwable) cause));
  }

  /** Called when a journal has rejected an event, after which a classic actor goes on. */
  public static void rejectsClassic(Object cause) {
    supervises(new JournalFailureException(CLASSIC, (Throwable) cause));
  }

  private static void fails(Throwable failure) {
    Incarnation node = Incarnation.running();
    if (node == null) {
      FailureHooks.fails(failure);
    } else if (node.node().sharedState().storageFailures().isStrict()) {
      Failures.ends(failure);
    }
  }
}
