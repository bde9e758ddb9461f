/**
 * Clocks that tolerate skewed and jumping system clocks. {@link dev.troupe.core.clock.HybridClock}
 * orders causally related events ({@link dev.troupe.time.hybrid}). {@link
 * dev.troupe.core.clock.BoundedClock} also orders events on nodes that do not communicate ({@link
 * dev.troupe.time.bounded}).
 *
 * <p><b>Propagation.</b> {@link dev.troupe.core.clock.ClockStamps} attaches the hybrid time to all
 * remote messages, transparently to the protocols. The simulation does this without configuration.
 *
 * <p><b>Persisted.</b> An upper bound of the hybrid clock, once per second. After a restart the
 * clock continues from that bound, even if the system clock was set back. A quick restart waits
 * until the system clock has reached the bound.
 *
 * <p><b>Wrong clocks.</b> A timestamp that is too far ahead is not adopted. The trace reports
 * {@code clock-skew} at half of {@code max-offset}, and {@code clock-refused} beyond it. Nodes
 * notify a node whose clock is ahead; a node that seems behind may only have slow messages. A node
 * whose clock disagrees with most others stops the actors that use its hybrid clock.
 *
 * <p><b>Not guaranteed.</b> Ordering with a node whose clock was more than {@code max-offset}
 * ahead: after the correction its hybrid clock stays ahead, and others do not adopt its timestamps
 * until they catch up. Timestamps can also repeat if the disk stalls for a second, the node then
 * crashes, and its system clock is set back.
 *
 * <p><b>Settings.</b> {@code troupe.clock} in {@code reference.conf}.
 *
 * <p><b>Scenarios.</b> {@code skewed-clocks}, {@code clock-jump}, {@code external-consistency}.
 */
package dev.troupe.core.clock;
