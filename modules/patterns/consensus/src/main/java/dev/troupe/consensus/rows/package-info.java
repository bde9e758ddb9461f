/**
 * Lets a group keep what grows with the business in the cluster journal's rows.
 *
 * <p>{@code GroupRows} is a part of the replicated state. It holds only the recent changes of a
 * table. The leader's {@code RowWriter} copies them to the journal and records that in the log,
 * after which all members drop them. A state machine cannot wait for a read, so the leader reads
 * first, through {@code RowStore}, and adds the result to the command as {@code Evidence}.
 *
 * <p>The coordination group keeps jobs and idempotency keys in such a table, and a state machine
 * the keys of {@code submit}. A small application never uses rows. If the evidence is missing or
 * too old when an entry is applied, the command is <i>deferred</i>: it changes nothing, and its
 * client sends it again. Callers see none of this, so the clients of earlier releases work too.
 *
 * <p><b>Failures.</b>
 *
 * <ul>
 *   <li>While the journal is unavailable, jobs in the heap still run, and those in rows wait.
 *       Requests that need rows are retried apart from the others, and fail as unavailable.
 *   <li>If the writer falls behind, enqueues slow down to its rate. The other changes of the same
 *       node queue behind them, except for renewals.
 *   <li>While the journal takes no writes, as when its disks are nearly full, delayed jobs stay in
 *       their rows. New jobs fill the heap, and then wait too.
 *   <li>A backup has the group and the journal at one instant, so they match after a restore.
 *   <li>If a new cluster is forced, the two logs may lose different numbers of entries. The table
 *       stays whole if they differ by less than about 1 MB of changes. Beyond that, jobs and keys
 *       of that time can be missing or repeated.
 *   <li>If the journal has lost rows, the group logs {@code group-rows-lost}, and continues with
 *       what is there.
 * </ul>
 *
 * <p>{@code JournalMigration} does not move these rows, so keep the cluster journal configured
 * while a group has any. Deleting a state machine leaves its rows, under a persistence id that
 * begins with {@code troupe-group|}. You can erase that id.
 */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.troupe.consensus.rows;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
