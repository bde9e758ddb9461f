package dev.troupe.transactions.saga;

import dev.troupe.core.Wire;
import dev.troupe.core.node.NodeId;
import java.util.List;
import org.apiguardian.api.API;

/**
 * The persisted event that changes the layout of sagas on a node.
 *
 * @param keepsFormer false in version 1, which changed the number of shards only when no saga was
 *     left
 * @param homes the lists of owner nodes, if there are several; absent before version 3
 */
@API(status = API.Status.INTERNAL)
public record ShardsSet(int shards, boolean keepsFormer, List<List<NodeId>> homes) implements Wire {

  /** Older versions have no {@code homes}. */
  public ShardsSet {
    homes = homes == null ? List.of() : List.copyOf(homes);
  }
}
