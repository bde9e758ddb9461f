/**
 * <b>Registers</b>: a linearizable map from keys to strings, and the smallest useful state machine
 * on the replicated log.
 *
 * <p><b>Guarantees.</b> Those of {@link dev.troupe.consensus.replicatedlog}: an acknowledged write
 * is on the disks of a majority, and a read's policy determines its freshness. A compare-and-set
 * replaces a value only if it is the expected one at that position in the log. Memory is bounded,
 * because all members reject the same oversized or excess entries.
 *
 * <p><b>Not guaranteed.</b> Atomic updates of several keys, or deduplication of retries without a
 * session.
 *
 * <p><b>Protocol.</b> {@link dev.troupe.node.registers.Register}: {@code Put}, {@code
 * CompareAndSet}, {@code Delete} and {@code Get}, encoded by {@link
 * dev.troupe.node.registers.RegisterCodec}. {@link dev.troupe.node.endpoints.RegisterEndpoints}
 * serves them over HTTP.
 *
 * <p><b>Persisted.</b> By the replicated log: commands as entries, and all keys as its snapshot.
 * Both start with a format version.
 *
 * <p><b>Settings.</b> {@code troupe.registers} in {@code reference.conf}, and the group's own in
 * {@code troupe.replicated-log.groups.registers}.
 *
 * <p><b>Scenarios.</b> {@code torn-cluster}, {@code leader-crash}, {@code uncommitted-read}, {@code
 * split-brain}, {@code split-while-rolling}, {@code straggler}, {@code snapshot-crash}, {@code
 * log-under-fire}, {@code slow-voters}, {@code zone-brownout}, {@code flickering-cache}.
 *
 * <p><b>Sources.</b> Herlihy and Wing, "Linearizability" (1990); Ongaro's thesis, §6.
 */
@API(status = API.Status.INTERNAL)
package dev.troupe.node.registers;

import org.apiguardian.api.API;
