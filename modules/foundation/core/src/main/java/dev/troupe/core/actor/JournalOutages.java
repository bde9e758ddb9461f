package dev.troupe.core.actor;

import com.typesafe.config.Config;
import dev.troupe.pekko.PluginAccess;
import java.time.Duration;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.ChildFailed;
import org.apache.pekko.actor.typed.SupervisorStrategy;
import org.apache.pekko.actor.typed.Terminated;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apiguardian.api.API;

/**
 * Lets a node's own persistent actor outlast an outage of the cluster journal.
 *
 * <p>The failure of a local journal means that the disk has failed, so such an actor stops its
 * node. The cluster journal also fails while it has no majority, as for the first node that starts.
 */
@API(status = API.Status.INTERNAL)
public final class JournalOutages {
  /** The name of the child that is started again. */
  public static final String CHILD = "troupe-until-outage";

  private static final String CLUSTER_JOURNAL = "dev.troupe.clusterjournal.ClusterJournal";
  private static final SupervisorStrategy RESTART =
      SupervisorStrategy.restartWithBackoff(Duration.ofSeconds(1), Duration.ofSeconds(4), 0)
          .withLoggingEnabled(false); // The failed actor has logged it.

  private JournalOutages() {}

  /**
   * Returns the actor itself, unless the default journal is the cluster journal. In that case it
   * runs as a child, and starts again after a failure of the journal, as it would after a crash.
   */
  public static <M> Behavior<M> outlasting(Behavior<M> actor) {
    return Behaviors.setup(
        context ->
            usesClusterJournal(context.getSystem().settings().config())
                ? Behaviors.supervise(parentOf(actor)).onFailure(PluginAccess.FAILURE, RESTART)
                : actor);
  }

  /** Returns whether the cluster journal is the default one. */
  public static boolean usesClusterJournal(Config config) {
    String plugin = config.getString("pekko.persistence.journal.plugin");
    return !plugin.isEmpty()
        && config.hasPath(plugin + ".class")
        && config.getString(plugin + ".class").equals(CLUSTER_JOURNAL);
  }

  private static <M> Behavior<M> parentOf(Behavior<M> actor) {
    return Behaviors.setup(
        context -> {
          ActorRef<M> child = Actors.spawnWatched(context, actor, CHILD);
          return Behaviors.receive(
              (self, message) -> {
                child.tell(message);
                return Behaviors.same();
              },
              (self, signal) ->
                  switch (signal) {
                    case ChildFailed failed when PluginAccess.FAILURE.isInstance(failed.cause()) ->
                        throw PluginAccess.FAILURE.cast(failed.cause());
                    case ChildFailed failed -> Actors.failWith(failed);
                    case Terminated stopped -> Behaviors.stopped();
                    default -> Behaviors.same();
                  });
        });
  }
}
