/**
 * <b>Generation Clock</b> (Joshi, <i>Patterns of Distributed Systems</i>; "term" in Raft, "epoch"
 * in ZAB, "ballot" in Paxos).
 *
 * <p><b>The problem.</b> A paused leader does not know that it has been replaced, so both it and
 * its successor act as the leader.
 *
 * <p><b>The guarantee.</b> Every leader has its own generation number, higher than all earlier
 * ones. A node that sees a higher number knows, without any clock, that all lower generations have
 * ended.
 *
 * <p>This package has only the value type. The protocols that use it enforce the rules: a
 * generation is persisted before it is used, it is sent with every request, an older one is
 * rejected, and a leader that sees a newer one steps down ({@code
 * dev.troupe.consensus.replicatedlog}, {@code dev.troupe.coordination.fencing}).
 */
package dev.troupe.time.generation;
