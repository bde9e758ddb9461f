/**
 * The Pekko extension {@link dev.troupe.consensus.extension.Consensus}: leader election and
 * replicated state machines. Each name is a Raft group of its own, whose log is in the node's
 * embedded journal. The protocols underneath are {@code replicatedlog} and {@code state}.
 */
package dev.troupe.consensus.extension;
