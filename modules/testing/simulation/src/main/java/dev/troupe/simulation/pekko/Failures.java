package dev.troupe.simulation.pekko;

import dev.troupe.simulation.kernel.CallerFrame;
import dev.troupe.simulation.kernel.Loop;
import java.util.HashSet;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.ActorRefWithCell;
import org.apache.pekko.actor.ActorSystemImpl;
import org.apache.pekko.actor.typed.DeathPactException;
import org.apache.pekko.actor.typed.internal.UnstashException;
import org.apache.pekko.actor.typed.internal.adapter.ActorAdapter.TypedActorFailedException;
import org.apache.pekko.event.Logging;
import org.apiguardian.api.API;

/**
 * Fails the run when an exception stops an actor, or when Pekko only logs one: from a stopping
 * actor, a task or a future's callback. Exceptions after which a supervisor restarts or resumes the
 * actor never get here.
 *
 * <p>It poses as a logger, because only loggers receive the second kind.
 */
@API(status = API.Status.INTERNAL)
public final class Failures extends Logging.StandardOutLogger {

  private static final long serialVersionUID = 1;
  private static final String CLUSTER = "org.apache.pekko.cluster.";

  private final transient Loop loop;
  private final String node;
  private final transient Set<String> restarted = new HashSet<>(); // never iterated
  private final transient SharedState run;
  private transient Throwable newest;
  private boolean hasExited;

  Failures(Loop loop, String node, SharedState run) {
    this.loop = loop;
    this.node = node;
    this.run = run;
  }

  /**
   * Called by Pekko when an exception is about to stop a typed actor; see {@code CallSites}. A
   * classic parent, such as that of a sharded entity or a singleton, would not be notified.
   */
  public static void ends(Throwable thrown) {
    Loop loop = Loop.running();
    if (loop != null && loop.host() instanceof Incarnation incarnation) {
      incarnation.failures().newest = thrown;
    }
  }

  /**
   * Called after each step of an actor. A failed guardian stops its node, which is reported
   * elsewhere.
   */
  void after(ActorRef actor) {
    Throwable thrown = newest;
    newest = null;
    if (thrown != null && !actor.path().toStringWithoutAddress().equals("/user")) {
      ended(actor, UnstashException.unwrap(thrown));
    }
  }

  /** Called when an actor reports a failure to its parent, because no supervisor handled it. */
  void ended(ActorRef actor, Throwable thrown) {
    Throwable own = thrown instanceof TypedActorFailedException typed ? typed.cause() : thrown;
    Throwable cause = run.storageFailures().causeOf(actor, own);
    if (isOfCluster(actor) || run.storageFailures().accepts(actor, cause)) {
      restarted.add(actor.path().toString()); // Pekko also logs it
      return;
    }
    report(actor.path().toString(), cause);
  }

  /**
   * Pekko's own cluster actors, such as shard regions and singleton managers, throw on purpose in
   * order to be restarted.
   */
  private static boolean isOfCluster(ActorRef actor) {
    return actor instanceof ActorRefWithCell local
        && local.underlying().props().actorClass().getName().startsWith(CLUSTER);
  }

  /** Ignores the rest of a step that has called {@code System.exit}, which really never returns. */
  void exited() {
    hasExited = true;
  }

  /** Receives the logged errors. */
  @Override
  public void $bang(Object event, ActorRef sender) {
    if (event instanceof Logging.Error error
        && error.cause() != Logging.noCause()
        && !restarted.contains(error.logSource())
        && !dependsOnLogLevel()) {
      report(error.logSource(), error.cause());
    }
  }

  /** Turning the log on must not fail a run. A logging adapter publishes only while it is on. */
  private static boolean dependsOnLogLevel() {
    return CallerFrame.ofStep(new Throwable().getStackTrace())
        .anyMatch(it -> it.getClassName().matches("org.apache.pekko.event.\\w*LoggingAdapter"));
  }

  private static String remedy(Throwable thrown) {
    boolean isTopLevelActor =
        Stream.of(thrown, thrown.getCause())
            .filter(UnsupportedOperationException.class::isInstance)
            .flatMap(it -> Stream.of(it.getStackTrace()).limit(1))
            .anyMatch(it -> it.getClassName().equals(ActorSystemImpl.class.getName()));
    if (isTopLevelActor) {
      return "Start a classic application with Release.ofClassic or Release.ofMain, or use Adapter.actorOf(context, ...) in a guardian";
    }
    return "If this is expected, add allowFailure(%s.class)"
        .formatted(thrown.getClass().getSimpleName());
  }

  private void report(String actor, Throwable thrown) {
    if (hasExited || isOfChild(thrown, actor) || isAllowed(thrown)) {
      return;
    }
    boolean isWrapped = run.storageFailures().isOfApplication(thrown);
    Throwable own = isWrapped ? StorageFailures.rootOf(thrown) : thrown;
    loop.fail(
        "%s of %s %s: %s%s. %s"
            .formatted(
                actor,
                node,
                isWrapped
                    ? "cannot recover or persist"
                    : "failed, and no supervisor restarts or resumes it",
                own,
                CallerFrame.find(own.getStackTrace()).map(", at "::concat).orElse(""),
                remedy(own)),
        thrown);
  }

  /** A parent that watches a child without handling its termination has chosen to stop with it. */
  private static boolean isOfChild(Throwable thrown, String parent) {
    return thrown instanceof DeathPactException pact
        && pact.getRef().path().parent().toString().equals(parent);
  }

  private boolean isAllowed(Throwable thrown) {
    return Stream.iterate(thrown, Objects::nonNull, Throwable::getCause)
        .anyMatch(cause -> run.allowedFailures().stream().anyMatch(it -> it.isInstance(cause)));
  }
}
