/**
 * The definition of a workload, and the environments in which it runs.
 *
 * <p>A {@link dev.troupe.scenarios.stage.Job} defines a workload: its nodes, their roles with and
 * without the pattern, its clients, its checkers and its metrics. A {@link
 * dev.troupe.scenarios.stage.Stage} creates a world for it, of real JVMs ({@link
 * dev.troupe.scenarios.stage.ClusterStage}) or in the simulation ({@link
 * dev.troupe.scenarios.stage.SimulatedStage}). A {@link dev.troupe.scenarios.stage.Scene} is that
 * world together with the clients' access to it.
 *
 * <p>To add clients, extend {@link dev.troupe.scenarios.stage.FixedRateClients}, which sends
 * requests at a fixed rate through a pool of {@link dev.troupe.scenarios.stage.Caller}s. {@link
 * dev.troupe.scenarios.stage.Rounds} polls all nodes before and after the workload until they reach
 * an expected state, and starts the recording of faults. A {@link
 * dev.troupe.scenarios.stage.FinalReader} reads the complete state once it no longer changes.
 *
 * <p>A call is recorded as {@code ok} if it got the expected response. It is {@code fail} only if
 * it certainly had no effect: it was a read, the node rejected it, or no connection was made.
 * Otherwise it is {@code unknown}: no response within 2 s, a lost connection, or a node that does
 * not know the outcome. Calls are not retried. After an unknown outcome the client continues under
 * a new process number, as in Jepsen, because the old call may still take effect.
 *
 * <p>Naive twins are separate roles, so production code needs no switch that makes it unsafe.
 */
@API(status = API.Status.INTERNAL)
package dev.troupe.scenarios.stage;

import org.apiguardian.api.API;
