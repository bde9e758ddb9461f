/**
 * The workload {@code deciding} ({@link dev.troupe.scenarios.deciding.Deciding}): in each round,
 * all nodes propose different values for a new Paxos decree at once. At the end, each node is asked
 * for the chosen value of each decree.
 */
package dev.troupe.scenarios.deciding;
