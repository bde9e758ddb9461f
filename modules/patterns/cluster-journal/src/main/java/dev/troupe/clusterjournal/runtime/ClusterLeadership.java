package dev.troupe.clusterjournal.runtime;

import dev.troupe.clusterjournal.protocol.Slices;
import dev.troupe.journal.rows.Leadership;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apiguardian.api.API;

/** Answers from this node's own replicas. */
@API(status = API.Status.INTERNAL)
public final class ClusterLeadership implements Leadership {
  private final ActorSystem<?> system;

  public ClusterLeadership(ActorSystem<?> system) {
    this.system = system;
  }

  @Override
  public boolean isStableLeaderOf(String id) {
    var groups = JournalRuntime.in(system).initialGroups().exceptionally(unknown -> 0);
    int initialGroups = groups.toCompletableFuture().getNow(0);
    return initialGroups > 0 && LedGroups.of(system).includes(Slices.slice(id), initialGroups);
  }
}
