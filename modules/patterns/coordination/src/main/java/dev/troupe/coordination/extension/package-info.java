/**
 * The Pekko extension {@link dev.troupe.coordination.extension.CoordinationService}: locks, keys,
 * job queues and rate limits with stages, typed payloads and exceptions. The other packages of this
 * module hold the protocols underneath, and state their guarantees.
 *
 * <p><b>The protocols</b> offer more than the extension: semaphores, lock delays, and writes to
 * several keys. {@code CoordinationService.ask} sends any request of {@code Lease}, {@code Lock},
 * {@code Key} or {@code Job}.
 *
 * <p><b>Crashes and shutdown.</b> Everything that a node holds is attached to a lease of that node,
 * and is released when the lease expires. Neither a wrong wall clock nor a change of leader makes a
 * lease expire early. Coordinated shutdown stops the workers, releases the locks in its phase
 * {@code service-stop}, and then transfers the group's leadership. For work that still runs under a
 * lock, {@code HeldLock.lost} completes, and the lock is released once the work has stopped. If
 * that takes longer than the shutdown, the lease expires instead.
 *
 * <p><b>Overload.</b> If calls keep arriving faster than the group can answer them within the
 * timeout, a node keeps about two seconds of work queued, and fails further calls at once.
 * Enqueues, and the reads, writes and updates of keys, are shed separately. So a flood of enqueues
 * makes a {@code put} slower, but does not cause it to be shed.
 */
package dev.troupe.coordination.extension;
