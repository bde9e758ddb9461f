/**
 * Leases, locks, keys, job queues and rate limits, kept by one Raft group. {@link
 * dev.troupe.coordination.Coordination} starts the service on a node and sends requests to it.
 *
 * <p><b>Why one group.</b> Everything that is attached to a lease is released by the same log entry
 * that ends the lease. A lock is therefore never free while its holder's address is still
 * registered.
 *
 * <p><b>Durability.</b> Every change is committed to the log before it is acknowledged. The leader
 * answers queries from memory, and they are linearizable. A query that waits for a change is held
 * by one member, which may lag behind the leader.
 *
 * <p><b>Limits.</b> Every member keeps the state in memory, within {@code max-entries} and {@code
 * max-bytes}. It is not meant for bulk data. Only jobs and idempotency keys move to the cluster
 * journal's rows. The leader's {@code Preparer} reads those, and the calendar, for the commands
 * that need them.
 *
 * <p><b>Settings.</b> {@code troupe.coordination} in {@code reference.conf}.
 */
package dev.troupe.coordination;
