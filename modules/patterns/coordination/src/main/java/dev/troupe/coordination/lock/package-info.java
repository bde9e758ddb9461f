/**
 * <b>Distributed Lock</b> (Burrows, <i>The Chubby lock service</i>, OSDI 2006).
 *
 * <p><b>Guarantee.</b> A lock never has more holders than permits ({@code places} in the protocol).
 * Waiters are served in FIFO order. Each holder gets a fencing token that is higher than all
 * earlier tokens of all locks. When a holder's lease ends, its permit is released, after the lock
 * delay if the holder asked for one.
 *
 * <p><b>Not guaranteed.</b> A holder may not notice immediately that it has lost the lock. Send the
 * token with every write, to a resource that rejects lower tokens ({@link
 * dev.troupe.coordination.fencing}).
 *
 * <p><b>API.</b> {@link dev.troupe.coordination.lock.Exclusive} runs an actor while its node holds
 * a lock. {@link dev.troupe.coordination.lock.Lock} is the protocol: {@code Acquire} returns {@code
 * Acquired}, {@code Queued} or {@code Busy}; a queued caller sends {@code AwaitTurn}; {@code
 * Release} affects only the caller's own lease; {@code Browse} lists holders and waiters.
 *
 * <p><b>Persisted.</b> Nothing by the holder. Locks are part of the coordination group's replicated
 * state, so holders, queues and tokens survive leader changes and restarts of its members. A holder
 * that crashes keeps its permit until its lease expires.
 *
 * <p><b>In the source.</b> {@code Locks} is the state machine, with one {@code LockEntry} per lock
 * in use. Its times are log times in milliseconds, which are the same on all members.
 *
 * <p><b>Scenario.</b> {@code lock-handover}. Its naive twin releases the lock without checking the
 * owner.
 */
package dev.troupe.coordination.lock;
