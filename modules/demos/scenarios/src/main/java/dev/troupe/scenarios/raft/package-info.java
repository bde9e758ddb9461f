/**
 * The workload {@code registering} ({@link dev.troupe.scenarios.raft.Registering}): clients read,
 * write and compare-and-set a few registers in a Raft group, each through one node.
 *
 * <p>At the end, each key is read linearizably through each node, and these reads are part of the
 * checked history. Then each node's local state is read until all nodes agree.
 */
package dev.troupe.scenarios.raft;
