package dev.troupe.scenarios.raft;

import dev.troupe.consensus.quorum.QuorumRule;
import dev.troupe.core.actor.Actors;
import dev.troupe.core.node.NodeContext;
import dev.troupe.core.node.NodeId;
import dev.troupe.replication.store.HealthFeed;
import java.util.concurrent.ConcurrentSkipListSet;
import org.apache.pekko.actor.typed.javadsl.ActorContext;

/**
 * A quorum rule that counts a majority of the nodes that appear alive, which allows split brain.
 */
public final class ReachableMajority {

  private ReachableMajority() {}

  /**
   * Creates the rule for a member.
   *
   * @param context the context of the actor that becomes the member; it gets a child that tracks
   *     the peers' health
   */
  public static QuorumRule of(NodeContext node, ActorContext<?> context) {
    var away = new ConcurrentSkipListSet<NodeId>(); // shared by two actors
    Actors.spawnWatched(context, HealthFeed.create(node, away::add, away::remove), "health");
    return voters ->
        new NaiveQuorum(
            voters,
            (all, some) -> {
              long alive = all.stream().filter(voter -> !away.contains(voter)).count();
              return some.size() > alive / 2;
            });
  }
}
