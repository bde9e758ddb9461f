package dev.troupe.simulation;

import dev.troupe.simulation.database.DatabaseSetup;
import dev.troupe.simulation.explain.FaultShrinker.Plan;
import dev.troupe.simulation.explain.Recorder;
import dev.troupe.simulation.kernel.Loop;
import dev.troupe.simulation.kernel.RunTrace;
import dev.troupe.simulation.kernel.Seeds;
import dev.troupe.simulation.kernel.World;
import dev.troupe.simulation.pekko.ActorRecorder;
import dev.troupe.simulation.pekko.Checks;
import dev.troupe.simulation.pekko.SharedState;

/**
 * The parts of a run that exist before its network and its nodes.
 *
 * @param recorder null unless the run is recorded
 */
record RunContext(
    SimulationBuilder settings,
    Attempt attempt,
    Seeds seeds,
    RunTrace trace,
    Loop loop,
    Recorder recorder,
    World world,
    SharedState sharedState) {

  /** Creates the parts for the attempt that runs on this thread. */
  static RunContext of(SimulationBuilder settings) {
    Attempt attempt = Attempt.current(settings.seed);
    Seeds seeds = new Seeds(settings.seed).varied(attempt.plan().map(Plan::schedule).orElse(0));
    var trace = new RunTrace();
    var loop = new Loop(seeds.stream("schedule"), trace);
    Recorder recorder = attempt.isRecorded() || settings.isRecorded ? new Recorder(loop) : null;
    loop.observe(recorder);
    loop.breakAt(attempt.breakAt());
    loop.virtualise(settings.virtualised);
    if (settings.runsWholeApplication) {
      loop.simulateAllPackages();
    }
    if (settings.isRecorded) {
      loop.noteClockReads();
    }
    loop.spendOnlyInSteps(settings.hasInstantTestDiskAccess);
    var world = new World(loop, seeds.stream("world"));
    var database = new DatabaseSetup(loop, world, seeds.stream("database"));
    var sharedState =
        new SharedState(settings.messages, settings.allowedFailures, checks(settings), database);
    if (settings.runsWholeApplication) {
      sharedState.storageFailures().tolerate();
      sharedState.streams().follow();
      database.database().activity().projections().follow();
    }
    if (settings.application.isPresent()) { // A workload runs.
      sharedState.storageFailures().beStrict();
    }
    if (recorder != null) {
      sharedState.recordWith(new ActorRecorder(loop, recorder));
    }
    return new RunContext(settings, attempt, seeds, trace, loop, recorder, world, sharedState);
  }

  private static Checks checks(SimulationBuilder settings) {
    return new Checks(
        settings.checks.contains(Check.READ_BACK),
        settings.checks.contains(Check.CHILDREN_WATCHED),
        settings.checks.contains(Check.FRAME_SIZE),
        settings.checks.contains(Check.TIMER_LIMIT));
  }
}
