package dev.troupe.transactions.saga;

import dev.troupe.core.Wire;
import org.apiguardian.api.API;

/**
 * Over how many keepers the sagas of a node are spread from now on, as it is persisted.
 *
 * @param keepsFormer false in version 1, which changed the number only when no saga was left
 */
@API(status = API.Status.INTERNAL)
public record ShardsSet(int shards, boolean keepsFormer) implements Wire {}
