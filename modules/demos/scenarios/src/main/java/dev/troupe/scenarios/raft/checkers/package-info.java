/**
 * Checkers of replicated registers: {@link dev.troupe.scenarios.raft.checkers.LinearizableClients},
 * {@link dev.troupe.scenarios.raft.checkers.MembersAgree} and {@link
 * dev.troupe.scenarios.raft.checkers.WritesGoOn}. Each is unknown if the history shows too little,
 * or if there were too many faults for the guarantee to apply.
 *
 * <p><b>Format.</b> {@code read}, {@code write} and {@code cas} are as in {@link
 * dev.troupe.checkers.linear}, with keys. A value is {@code CLIENT/NUMBER}, which identifies its
 * writer. {@code client {"client","node"}} records which node a client calls. {@code view {"node"}
 * → {"leader"}} is read before the start, and {@code look {"node","key"} → {"value"}} reads a
 * node's local state at the end. {@code leader {"at","node"}} records an election. Faults are
 * recorded as in {@link dev.troupe.scenarios.timeline}.
 *
 * <p>A value of another format causes a {@link dev.troupe.checkers.history.HistoryException}.
 */
@API(status = API.Status.INTERNAL)
package dev.troupe.scenarios.raft.checkers;

import org.apiguardian.api.API;
