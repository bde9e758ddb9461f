/**
 * The Raft protocol of one member. Internal.
 *
 * <p>{@code ReplicatedLogState} is the protocol state, in plain Java. {@code Server} holds the
 * state common to the roles {@code Following}, {@code Candidacy} and {@code Leading}. A follower
 * has {@code FollowerReads} and an {@code IncomingSnapshot} snapshot. A leader has {@code
 * Replication} with a {@code Progress} for each follower, {@code Proposals}, {@code LeaderReads},
 * {@code MembershipChange}, {@code Readmission} and {@code LeadershipTransfer}. {@code Log} is the
 * log in memory, {@code Disk} tracks how much of it is durable, and {@code Machine} applies it
 * through the {@code Sessions}. {@code LogAccess} serves backups.
 */
package dev.troupe.consensus.replicatedlog.raft;
