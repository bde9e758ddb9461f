package dev.troupe.transactions.saga;

import dev.troupe.core.Wire;
import dev.troupe.transactions.placement.Partitions;
import java.util.Collection;
import java.util.List;
import java.util.TreeMap;
import org.apache.pekko.actor.typed.ActorRef;
import org.apiguardian.api.API;

/**
 * One shard's unfinished sagas by version, with the versions of its node.
 *
 * @param shards how many the definition has; 0 while a node of an earlier release runs some
 */
@API(status = API.Status.INTERNAL)
public record ShardVersions(int shards, List<Version> versions) implements Wire {

  /** The version of the sagas that an earlier release has stored, until they are counted. */
  public static final int UNCOUNTED = 0;

  public record Request(int partition, ActorRef<ShardVersions> replyTo)
      implements Partitions.Addressed, SagaShard.Message {}

  /**
   * The sagas of one version.
   *
   * @param stranded those of the unfinished sagas whose node cannot run this version
   * @param isDeployed whether any node can run it
   */
  public record Version(int version, long unfinished, long stranded, boolean isDeployed) {
    Version plus(Version other) {
      return new Version(
          version,
          unfinished + other.unfinished,
          stranded + other.stranded,
          isDeployed || other.isDeployed);
    }
  }

  /** Adds up the versions of several shards. */
  public static List<Version> sum(Collection<List<Version>> shards) {
    var all = new TreeMap<Integer, Version>();
    shards.forEach(shard -> shard.forEach(it -> all.merge(it.version(), it, Version::plus)));
    return List.copyOf(all.values());
  }
}
