/**
 * <b>Lamport Clock</b> (Lamport, <i>Time, Clocks, and the Ordering of Events in a Distributed
 * System</i>, CACM 1978).
 *
 * <p><b>The guarantee.</b> A cause has a lower timestamp than its effect, and all nodes sort events
 * into the same total order.
 *
 * <p><b>Not guaranteed.</b> That an event with a lower timestamp happened earlier, or caused the
 * other. If people read the timestamps, use {@link dev.troupe.time.hybrid}, which gives the same
 * guarantee.
 *
 * <p>This package has only the value type. Its owner must not reuse a timestamp after a restart,
 * for example by persisting the counter before it becomes visible.
 */
package dev.troupe.time.lamport;
