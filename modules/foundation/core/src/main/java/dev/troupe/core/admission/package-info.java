/**
 * Keeps the extensions answering under overload. Each request of the application passes an {@link
 * dev.troupe.core.admission.Admission}, and then waits on its own node until a window lets it be
 * sent. Waiting there costs no other node anything, and a request that was never sent had no
 * effect.
 *
 * <p><b>Bursts.</b> Calls queue in order. A call is shed if its reply could not arrive before its
 * timeout. That is an estimate, so a call that would only just have been in time can be shed too,
 * and so can a burst in the 5 s after an overload.
 *
 * <p><b>Lasting overload.</b> A node counts as overloaded when calls arrive clearly faster than
 * they complete, and either a queue is full or replies take more than half of their timeout. It
 * then queues only as many calls as it can complete in two seconds.
 *
 * <p><b>What shares a queue.</b> Enqueues, reads and writes of keys, commands, queries and the
 * store are limited separately, so a flood of enqueues sheds no read. Each shard of a saga has its
 * own queue on each node, so a shard that moves delays no other. Signals, cancellations, renewals
 * of leases, releases of locks and the requests of workers are never shed, because they let running
 * work finish. A request for a lock waits behind the queued writes, so it may time out.
 *
 * <p><b>The backlog of a saga's steps.</b> If it would make a new saga miss the timeout of {@code
 * Sagas.run}, that call fails without starting the saga. The check is skipped while the step's
 * provider is down, and for a timeout of 5 s or less. {@code Sagas.start} does not wait for the
 * outcome, so such a backlog does not make it fail.
 */
@NullMarked
package dev.troupe.core.admission;

import org.jspecify.annotations.NullMarked;
