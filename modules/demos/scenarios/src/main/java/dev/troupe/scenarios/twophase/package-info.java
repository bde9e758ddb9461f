/**
 * The workload {@code transferring}: clients move money between accounts on different nodes, with
 * two-phase commit.
 */
package dev.troupe.scenarios.twophase;
