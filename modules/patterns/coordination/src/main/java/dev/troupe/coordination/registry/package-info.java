/**
 * <b>Leader election for applications</b> and <b>Service Registry</b>.
 *
 * <p><b>Guarantee.</b> At most one candidate leads at a time, and another is elected when the
 * leader's lease ends. An instance is registered for as long as its lease lasts.
 *
 * <p><b>Not guaranteed.</b> A leader that was paused may not know that it has been replaced. It
 * must send its fencing token with every write.
 *
 * <p><b>API.</b> An {@link dev.troupe.coordination.registry.Election} is a {@linkplain
 * dev.troupe.coordination.lock lock} whose holder is the leader. {@link
 * dev.troupe.coordination.registry.Services} registers instances as {@linkplain
 * dev.troupe.coordination.config keys} that are attached to a lease.
 *
 * <p><b>Scenario.</b> {@code own-leader}. In its naive twin, each node follows the first node that
 * appears alive to it.
 */
package dev.troupe.coordination.registry;
