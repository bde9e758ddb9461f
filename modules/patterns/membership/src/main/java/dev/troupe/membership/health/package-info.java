/**
 * <b>Health levels</b>: healthy, suspect, failed (Dadgar, Phillips and Currey, "Lifeguard: local
 * health awareness for more accurate failure detection", DSN 2018; Das, Gupta and Motivala, "SWIM",
 * DSN 2002, §4.2, for suspicion before failure; Joshi, <i>HeartBeat</i>).
 *
 * <p><b>The problem.</b> With a binary verdict, a GC pause causes a failover, whose load pauses the
 * next node, and the failure cascades. Often it was the observer that was paused.
 *
 * <p><b>Guarantees.</b> {@link dev.troupe.membership.health.HealthState} keeps the levels of a
 * node's peers:
 *
 * <ul>
 *   <li>A peer becomes suspect by phi, and failed only after a further period without any
 *       heartbeat.
 *   <li>A peer that loses more than half of its heartbeats for a long time becomes suspect, however
 *       short each gap is. That alone never makes it failed.
 *   <li>A peer becomes healthy again after several consecutive timely heartbeats. A burst counts as
 *       one.
 *   <li>A node detects its own pauses and does not count them against its peers.
 *   <li>An unhealthy node lengthens its timeouts, up to a limit.
 *   <li>If many peers vanish at once, at most half are marked as failed, and none while most are
 *       silent.
 * </ul>
 *
 * <p><b>Not guaranteed.</b> That a failed peer is dead: it may be partitioned and still active. Use
 * the levels to guide load balancing, hinted handoff and repair, and use election and fencing for
 * exclusive work. Nor is a dead peer always marked as failed: while most peers are silent or the
 * limit is reached, it stays suspect, and that is reported.
 *
 * <p><b>Persisted.</b> Nothing.
 *
 * <p><b>Settings.</b> A profile of {@code troupe.heartbeat} in {@code reference.conf}.
 *
 * <p>The package {@code heartbeat} provides the protocol. To evaluate the same heartbeats
 * differently, implement {@link dev.troupe.membership.health.Health}.
 *
 * <p><b>Scenarios.</b> {@code gc-pause}, {@code jittery-network}.
 */
package dev.troupe.membership.health;
