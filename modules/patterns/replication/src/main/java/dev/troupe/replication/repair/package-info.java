/**
 * <b>Read Repair.</b>
 *
 * <p><b>Problem.</b> A replica was down for longer than hints are kept, or its hints were lost. It
 * has stale values of keys that are never written again.
 *
 * <p><b>Guarantees.</b> A read sends the merged result, including siblings and tombstones, to each
 * stale replica that it asked. It does so in the background or, with {@link
 * dev.troupe.replication.repair.ReadRepair#BLOCKING}, before replying, which makes quorum reads
 * monotonic. A read asks as many replicas as its level needs, and occasionally all.
 *
 * <p>One replica is asked for the value and the others for a digest, so a large value is sent only
 * once.
 *
 * <p><b>Not guaranteed.</b> Keys that nobody reads are not repaired. Only the last 256 completed
 * reads keep repairing, so a slow replica may be missed.
 *
 * <p><b>Settings.</b> {@code troupe.store.read-repair} and {@code ask-all-every}.
 *
 * <p><b>Scenario.</b> {@code drifted-replica}.
 *
 * <p><b>Sources.</b> DeCandia et al., <i>Dynamo</i>, SOSP 2007; Cassandra's blocking read repair.
 */
package dev.troupe.replication.repair;
