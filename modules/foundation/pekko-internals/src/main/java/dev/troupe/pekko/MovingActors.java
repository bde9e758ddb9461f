package dev.troupe.pekko;

import java.util.List;
import java.util.function.Consumer;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.ActorRefWithCell;
import org.apiguardian.api.API;

/**
 * Warns once about a persistent actor that Cluster Sharding or Cluster Singleton has placed on this
 * node. It may later run on another node, whose journal has none of its events.
 *
 * <p>Both are recognized by the class names of the ancestors, so the journal depends on neither
 * module.
 */
@API(status = API.Status.INTERNAL)
public final class MovingActors {

  private static final List<String> PLACERS =
      List.of("org.apache.pekko.cluster.sharding.", "org.apache.pekko.cluster.singleton.");

  private final Consumer<String> warnings;
  private boolean warned;

  public MovingActors(Consumer<String> warnings) {
    this.warnings = warnings;
  }

  /** A persistent actor starts. */
  public void starts(String persistenceId, ActorRef actor) {
    if (!warned && isPlaced(actor)) {
      warned = true;
      warnings.accept(
          ("%s was placed here by Cluster Sharding or Cluster Singleton, and troupe.journal keeps its events on this"
                  + " node alone: placed on another node, it starts empty. Give such actors a journal that all nodes"
                  + " share (EventSourcedBehavior.journalPluginId, snapshotPluginId)")
              .formatted(persistenceId));
    }
  }

  private static boolean isPlaced(ActorRef actor) {
    ActorRef at = actor;
    while (at instanceof ActorRefWithCell known) {
      String type = known.underlying().props().actorClass().getName();
      if (PLACERS.stream().anyMatch(type::startsWith)) {
        return true;
      }
      at = known.getParent() == known ? null : known.getParent(); // the root is its own parent
    }
    return false;
  }
}
