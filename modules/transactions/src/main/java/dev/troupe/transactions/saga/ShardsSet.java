package dev.troupe.transactions.saga;

import dev.troupe.core.Wire;
import dev.troupe.core.node.NodeId;
import java.util.List;
import org.apiguardian.api.API;

/**
 * Over how many keepers the sagas of a node are spread from now on, as it is persisted.
 *
 * @param keepsFormer false in version 1, which changed the number only when no saga was left
 * @param homes the lists of homes, where there are several; not before version 3
 */
@API(status = API.Status.INTERNAL)
public record ShardsSet(int shards, boolean keepsFormer, List<List<NodeId>> homes) implements Wire {

  /** Older versions have no homes. */
  public ShardsSet {
    homes = homes == null ? List.of() : List.copyOf(homes);
  }
}
