/**
 * The code that runs a script.
 *
 * <ul>
 *   <li>{@link dev.troupe.scenarios.Scripts} finds and validates a script. It throws an {@link
 *       dev.troupe.scenarios.UnknownScenarioException} or a {@link
 *       dev.troupe.harness.script.ScriptException} before anything starts.
 *   <li>{@link dev.troupe.scenarios.ScenarioRunner} runs the naive twin and the pattern on a {@link
 *       dev.troupe.scenarios.stage.Stage}, which is either real JVMs or the simulation. It writes
 *       the histories and the report.
 *   <li>{@code RunChecker} turns a recording into verdicts. An incomplete run cannot pass.
 *   <li>{@link dev.troupe.scenarios.JobRegistry} lists the workloads ({@link
 *       dev.troupe.scenarios.stage.Job}) and the names that scripts can use with each.
 *   <li>{@code application} makes a job of a user's {@link dev.troupe.workload.Workload}.
 *   <li>{@code sweep} runs one script with many seeds, and {@code shrink} minimizes a failure.
 * </ul>
 *
 * <p>The history records the faults too, so a check knows which nodes could communicate at any
 * time. It compares a failure detector's verdict or a member's view with that ground truth, never
 * with another node's view. A check skips only the cases that a fault explains, and says how many.
 * Lost data is never excused: {@code empty-disk} and {@code old-disk} break a workload that has no
 * replicas.
 *
 * <p>The scenarios of Pekko's own cluster have a fixed size, so their resolver uses {@code
 * static-quorum}. Except for {@code shopping} and a user's own workload, scenarios run with {@code
 * troupe-loopback.conf}: faster failure detection and gossip than Pekko's defaults, and no leader
 * timeout.
 *
 * <p>To add a scenario, write its script. If it needs a new check, condition or twin, add that to
 * its job. If it needs a new workload, write a job and list it in {@code BuiltInJobs}.
 */
@API(status = API.Status.INTERNAL)
package dev.troupe.scenarios;

import org.apiguardian.api.API;
