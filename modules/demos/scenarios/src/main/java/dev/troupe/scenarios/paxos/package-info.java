/**
 * The workload {@code deciding} ({@link dev.troupe.scenarios.paxos.Deciding}): in each round, all
 * nodes propose different values for a new Paxos decree at once. At the end, each node is asked for
 * the chosen value of each decree.
 */
package dev.troupe.scenarios.paxos;
