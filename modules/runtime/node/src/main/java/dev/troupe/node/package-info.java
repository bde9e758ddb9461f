/**
 * A node of a Troupe cluster: one JVM that hosts the protocols of its roles.
 *
 * <ul>
 *   <li>{@link dev.troupe.node.NodeMain} runs a node from a configuration file, as a service or
 *       container would.
 *   <li>{@link dev.troupe.node.Node} is the running node. {@link dev.troupe.node.Guardian} is the
 *       parent actor of all protocols, in a cluster and in a simulation.
 *   <li>{@link dev.troupe.node.Roles} defines the protocols of each role.
 *   <li>{@code endpoints} has the endpoint handlers, {@code http} the server, and {@code metrics}
 *       the Prometheus metrics. {@code registers} is a key-value map on a replicated log.
 *   <li>Other jars add roles and endpoints as an {@link dev.troupe.node.Application}. Test tools
 *       inject faults through {@link dev.troupe.node.Instrumentation}.
 * </ul>
 *
 * <p><b>Startup.</b> Settings, data, addresses and key stores are checked before the actor system
 * is created, so a node that cannot serve never joins its cluster. It prints the problem and the
 * remedy, and exits with 2, or with 1 if the cause can pass, such as a failed lookup.
 *
 * <p><b>The roles of the demos.</b> {@code contender} runs the nightly invoice job, and needs
 * {@code ledger}, a member of the group of that name. {@code accounts} hosts accounts and a member
 * of the group {@code transactions}. {@code mailer} sends mail while it leads the group {@code
 * mailing}. {@code orders}, {@code stock}, {@code payments} and {@code shipping} each host one
 * service of the shop. {@code shop} hosts any of them with failover, and so needs a shared journal.
 * A role that uses the actor protocols directly has other log formats than the extensions.
 *
 * <p><b>The JVM.</b> Half a minute into a node's first run, a second JVM writes a class-data
 * archive of about 100 MB, which speeds up later starts. It is in {@code troupe/class-data} under
 * {@code XDG_CACHE_HOME} or {@code ~/.cache}, or in a checkout's {@code modules/cli/target}. None
 * is written with less than 2 GB of memory, with ZGC, with {@code -Xshare:auto}, or if the user's
 * options name a cache. {@code jps} and {@code jstat} see a node only with {@code
 * -XX:-PerfDisableSharedMem}.
 *
 * <p><b>Failure.</b> A protocol that cannot persist stops, and the node exits with 1, because a
 * voter that might lose its vote is unsafe. A node that the cluster downed exits with 255, and its
 * supervisor should restart it. On SIGTERM, a node leaves its cluster and exits with 0.
 */
@API(status = API.Status.INTERNAL)
package dev.troupe.node;

import org.apiguardian.api.API;
