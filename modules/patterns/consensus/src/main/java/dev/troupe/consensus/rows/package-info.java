/**
 * Lets a group keep what grows with the business in the cluster journal's rows.
 *
 * <p>{@code GroupRows} is a part of the replicated state. It holds only the recent changes of a
 * table. The leader's {@code RowWriter} copies them to the journal and records that in the log,
 * after which all members drop them. A state machine cannot wait for a read, so the leader reads
 * first, through {@code RowStore}, and adds the result to the command as {@code Evidence}.
 */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.troupe.consensus.rows;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
