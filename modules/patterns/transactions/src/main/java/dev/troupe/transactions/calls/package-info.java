/**
 * Calls the functions and services of sagas, and keeps track of each call until its outcome is
 * stored.
 *
 * <p><b>Problem.</b> A charge can take minutes, and its saga's shard can move meanwhile. If the
 * shard waited for the call, its other sagas would stall. If it dropped the call, the next node
 * would charge again, or refund before the charge.
 *
 * <p><b>Solution.</b> Calls belong to the node, not to the shard. {@code CallTracker} holds them by
 * request key. When a recovered shard resends a request, the tracker first asks the trackers of the
 * other members, and adopts a call that one of them has. If none has it, as after a crash, the
 * function runs again with the same idempotency key, which reveals the earlier attempt's result.
 *
 * <p>A tracker that has not replied for a minute counts as not having the call.
 *
 * <p>A success that no shard collects in time is sent to its saga by key, until a shard has stored
 * it. So is the success of an abandoned call. A planned shutdown waits for that.
 *
 * <p>Nothing here is persisted.
 */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.troupe.transactions.calls;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
