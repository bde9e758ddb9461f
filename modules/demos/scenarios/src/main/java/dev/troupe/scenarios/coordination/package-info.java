/**
 * The workloads of the coordination service: locks, keys, job queues, rate limits and elections. A
 * twin is the same Raft group with a state machine that lacks one feature; see {@link
 * dev.troupe.scenarios.coordination.Defects}.
 */
package dev.troupe.scenarios.coordination;
