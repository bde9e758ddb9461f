/**
 * <b>Lease</b> (Gray and Cheriton, <i>Leases</i>, SOSP 1989).
 *
 * <p><b>Problem.</b> The owner of a resource crashes, and no other node can ever take the resource.
 *
 * <p><b>Guarantee.</b> A lease expires unless it is renewed, and everything attached to it is
 * released. It never expires earlier than its TTL after the latest grant or renewal was sent. The
 * holder measures the TTL on its own monotonic clock from the time it sent the request, less the
 * allowed drift ({@code troupe.replicated-log.max-clock-drift}), so it stops before another holder
 * starts.
 *
 * <p><b>Log time.</b> Log entries carry a time, so all members expire a lease at the same entry.
 * The leader advances it by its monotonic clock. Time without a leader, and time in which the
 * leader was paused, is not counted. Wall clocks are not used.
 *
 * <p><b>Not guaranteed.</b> A holder that was paused may act before it notices that its lease has
 * expired. Protect what it writes to with a {@linkplain dev.troupe.coordination.fencing fencing
 * token}.
 *
 * <p><b>API.</b> {@link dev.troupe.coordination.lease.Lease} is the protocol. {@link
 * dev.troupe.coordination.lease.LeaseHolder} renews all leases of a node with one command, and
 * sends {@code Held} and {@code Lost} to its subscribers.
 *
 * <p><b>Settings.</b> {@code troupe.coordination.lease-ttl} is the TTL: at least 1 s, and longer
 * than the longest pause that a node should survive.
 *
 * <p><b>Scenarios.</b> {@code paused-holder}, {@code lease-clock-jump}.
 */
package dev.troupe.coordination.lease;
