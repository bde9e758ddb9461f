package dev.troupe.transactions.passivation;

import dev.troupe.core.Wire;
import dev.troupe.transactions.passivation.Passivation.Item;
import java.util.List;
import org.apiguardian.api.API;

/**
 * The persisted event that moves items between an actor's heap and its rows.
 *
 * @param out the keys of the items that leave the heap
 * @param in the items that return
 * @param at in epoch milliseconds
 */
@API(status = API.Status.INTERNAL)
public record ItemsMoved(RowState rows, List<String> out, List<Item> in, long at) implements Wire {}
