package dev.troupe.clusterjournal.replica;

import dev.troupe.core.Wire;
import java.util.List;
import java.util.Optional;
import org.apiguardian.api.API;

/**
 * What a node reports about itself.
 *
 * @param replicas the groups of which it runs a member, if only an idle one
 * @param usedBytes the size of its table files and Raft logs
 * @param freeBytes the least free space of their folders
 * @param listed its setting {@code nodes}
 * @param failure why one of its members has stopped
 */
@API(status = API.Status.INTERNAL)
public record NodeInfo(
    String node,
    List<Replica> replicas,
    long usedBytes,
    long freeBytes,
    List<String> listed,
    Optional<String> failure)
    implements Wire {

  /**
   * @param lastContact when it last had a leader, in epoch milliseconds; 0 if not since its start
   */
  public record Replica(int group, long bytes, long lastContact) {}

  public Optional<Replica> replica(int group) {
    return replicas.stream().filter(it -> it.group() == group).findFirst();
  }
}
