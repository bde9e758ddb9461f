/**
 * <b>Heartbeat</b> (Joshi, <i>HeartBeat</i>; Chen, Toueg and Aguilera, "On the quality of service
 * of failure detectors", IEEE Trans. Computers 2002).
 *
 * <p><b>The problem.</b> The only sign of a crash is silence, and a congested network, a slow disk
 * or a GC pause on either side looks the same.
 *
 * <p><b>Guarantees.</b> Each node sends heartbeats to its peers at a jittered interval, and the
 * package {@code health} evaluates them. With the default profile, all monitors suspect a killed
 * node within 3 s and mark it as failed within 6 s, and a pause of 3 s never fails a node. With the
 * fast profile these times are 1 s, 3 s and 1.5 s. Round trips are measured on one clock. A
 * heartbeat that is out of order, duplicated or from an earlier incarnation is ignored.
 *
 * <p><b>Not guaranteed.</b> That two nodes agree, since each decides for itself, or that a failed
 * node is dead (see {@code health}). The times assume regular heartbeats. They are longer after phi
 * has adapted to a jittery network, and while the monitor itself is unhealthy.
 *
 * <p><b>Who monitors whom.</b> In a small cluster, all configured nodes monitor each other.
 * Otherwise each monitors the same number of neighbours on each side in the ring of ids. A node is
 * monitored even while its address is unknown.
 *
 * <p><b>Protocol.</b> {@link dev.troupe.membership.heartbeat.Heartbeat}: {@code Subscribe} delivers
 * level changes, local pauses and halted cascades. {@code GetView} returns the current view, and
 * {@code Describe} sets this node's metadata. Nodes exchange {@code Beat}.
 *
 * <p><b>Trace.</b> {@code level-changed}, {@code own-pause}, {@code cascade-halted}, {@code
 * peer-reborn}, {@code stale-beat}, {@code incarnation-raised}, {@code stranger-ignored}.
 *
 * <p><b>Persisted.</b> Nothing. The caller supplies a new incarnation at each start. If a peer
 * echoes a higher one, as after a clock was set back, the node raises its own above it.
 *
 * <p><b>Settings.</b> {@code troupe.heartbeat} in {@code reference.conf}, with three profiles.
 *
 * <p><b>Scenarios.</b> {@code gc-pause}, {@code jittery-network}.
 */
package dev.troupe.membership.heartbeat;
