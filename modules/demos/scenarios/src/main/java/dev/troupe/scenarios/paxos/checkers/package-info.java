/**
 * Checkers of Paxos decrees, for each of which exactly one of the proposed values must be chosen:
 * {@link dev.troupe.scenarios.paxos.checkers.OneValuePerDecree} and {@link
 * dev.troupe.scenarios.paxos.checkers.DuelsEnd}.
 *
 * <p><b>Format.</b> {@code propose {"decree","value"} → {"value"}} returns the chosen value. {@code
 * ask {"decree","node"} → {"value"}} is a node's final response, or null if it knows no value.
 *
 * <p>A value of another format causes a {@link dev.troupe.checkers.history.HistoryException}.
 */
@API(status = API.Status.INTERNAL)
package dev.troupe.scenarios.paxos.checkers;

import org.apiguardian.api.API;
