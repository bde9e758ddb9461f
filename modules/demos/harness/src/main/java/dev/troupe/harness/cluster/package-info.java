/**
 * Runs a cluster of real JVMs on this machine, with real TCP and disks, and injects faults without
 * root privileges.
 *
 * <p>{@link dev.troupe.harness.cluster.ClusterWorld} starts one JVM per node, as described by a
 * {@link dev.troupe.harness.cluster.ClusterSpec}, and returns when all are ready. Otherwise it
 * throws a {@link dev.troupe.harness.world.WorldException} that names the node, file or address,
 * and the remedy. A crash is SIGKILL, a pause is SIGSTOP, and all traffic between nodes passes a
 * {@link dev.troupe.harness.proxy.FaultProxy}. Trace events and injected faults reach the listeners
 * in one order. The run folder keeps each node's configuration, data, trace and output.
 *
 * <p><b>Isolation.</b> Each run claims a random network 127.x.y.0/24, so concurrent runs do not
 * interfere, and gives each node its own address in it. The proxy listens on the node's canonical
 * Artery port, and the node binds the next one. Outgoing connections use the node's address, which
 * tells the proxy the sender.
 *
 * <p><b>Cleanup.</b> No node outlives the launcher, however that exits. Three mechanisms are needed
 * together: the node's standard input closes (which a stopped process does not notice), the kernel
 * sends the parent-death signal (on Linux with {@code setpriv}), and a shell that knows the process
 * ids outlives the launcher briefly to kill them ({@code Reaper}).
 *
 * <p>Internals: {@code WorldLoop} (the event loop), {@code Loopback} (addresses), {@code
 * NodeFolder} (a node's files), {@code Spawner} (processes), {@code NodeProcess} (signals), {@code
 * Readiness} (readiness probes), {@code TraceTail} (trace events), {@code ClassPath} and {@code
 * ClassDataArchive} (faster startup).
 *
 * <p><b>Sources.</b> Jepsen (kill, pause, partition as the three basic faults); JEP 310 and JEP 350
 * (class-data sharing for applications); prctl(2) {@code PR_SET_PDEATHSIG}.
 */
@API(status = API.Status.INTERNAL)
package dev.troupe.harness.cluster;

import org.apiguardian.api.API;
