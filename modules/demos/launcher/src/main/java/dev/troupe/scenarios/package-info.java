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
 * <p>To add a scenario, write its script. If it needs a new check, condition or twin, add that to
 * its job. If it needs a new workload, write a job and list it in {@code BuiltInJobs}.
 */
@API(status = API.Status.INTERNAL)
package dev.troupe.scenarios;

import org.apiguardian.api.API;
