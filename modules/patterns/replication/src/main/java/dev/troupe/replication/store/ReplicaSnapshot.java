package dev.troupe.replication.store;

import dev.troupe.core.Wire;
import java.util.List;
import java.util.Optional;
import org.apiguardian.api.API;

/**
 * A partition at one moment, as it is persisted.
 *
 * @param counter of the last dot given
 * @param name under which dots are given; none is the node's
 * @param copying how far this home has copied from those others that it still copies from
 * @param aged since when tombstones are counted, if there were any
 * @param beganAt the epoch in which this replica started to copy; 0 in earlier versions
 */
@API(status = API.Status.INTERNAL)
public record ReplicaSnapshot(
    long counter,
    List<Replica.Stored> keys,
    Optional<String> name,
    List<Replica.Copied> copying,
    Optional<Replica.Aged> aged,
    long beganAt)
    implements Wire {

  public ReplicaSnapshot {
    copying = copying == null ? List.of() : copying; // missing in earlier versions
  }
}
