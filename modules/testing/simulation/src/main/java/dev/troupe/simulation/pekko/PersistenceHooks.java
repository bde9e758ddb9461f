package dev.troupe.simulation.pekko;

import dev.troupe.core.trace.Trace;
import java.util.Optional;
import org.apache.pekko.actor.typed.internal.UnstashException;
import org.apache.pekko.persistence.typed.internal.JournalFailureException;
import org.apiguardian.api.API;

/**
 * Receives the failures of persistent actors for which Pekko fails no actor, in the simulation and
 * on a real JVM. An agent adds these calls to Pekko; see {@code PersistenceSites}.
 */
@API(status = API.Status.INTERNAL)
public final class PersistenceHooks {
  /** The trace event of a failure that an outage may explain. */
  public static final String OUTAGE = "journal-outage";

  private static final String CLASSIC = "a classic persistent actor has failed";

  private PersistenceHooks() {}

  /** Called when a typed supervisor sees a failure. No restart repairs a broken recovery. */
  public static void supervises(Object thrown) {
    Throwable failure = UnstashException.unwrap((Throwable) thrown);
    if (StorageFailures.isOutage(failure)) {
      traceOutage(failure);
    } else if (StorageFailures.isOfStorage(failure)) {
      fails(failure);
    }
  }

  /** Called when a recovery or a write has failed, after which a classic actor stops itself. */
  public static void stopsClassic(Object cause) {
    var failure = new JournalFailureException(CLASSIC, (Throwable) cause);
    if (StorageFailures.isOutage(failure)) {
      traceOutage(failure);
    }
    fails(failure);
  }

  /** Called when a journal has rejected an event, after which a classic actor goes on. */
  public static void rejectsClassic(Object cause) {
    supervises(new JournalFailureException(CLASSIC, (Throwable) cause));
  }

  private static void traceOutage(Throwable failure) {
    Incarnation node = Incarnation.running();
    Optional<Trace> trace =
        node == null
            ? FailureHooks.trace()
            : Optional.of(node)
                .filter(PersistenceHooks::runsWorkload)
                .map(it -> it.node().context().trace());
    trace.ifPresent(it -> it.emit(OUTAGE, "error", StorageFailures.rootOf(failure).toString()));
  }

  private static void fails(Throwable failure) {
    Incarnation node = Incarnation.running();
    if (node == null) {
      FailureHooks.fails(failure);
    } else if (runsWorkload(node)) {
      Failures.ends(failure);
    }
  }

  private static boolean runsWorkload(Incarnation node) {
    return node.node().sharedState().storageFailures().isStrict();
  }
}
