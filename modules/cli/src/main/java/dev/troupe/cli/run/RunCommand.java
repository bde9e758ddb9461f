package dev.troupe.cli.run;

import dev.troupe.cli.catalog.Catalog;
import dev.troupe.cli.install.ClassData;
import dev.troupe.cli.project.Project;
import dev.troupe.cli.project.SimulatedLogs;
import dev.troupe.cli.support.DurationConverter;
import dev.troupe.cli.support.Installation;
import dev.troupe.cli.support.OutputPaths;
import dev.troupe.cli.support.Progress;
import dev.troupe.cli.support.StartLimit;
import dev.troupe.cli.support.TextFormat;
import dev.troupe.harness.script.Script;
import dev.troupe.reports.live.LivePage;
import dev.troupe.reports.outcome.Outcome;
import dev.troupe.reports.outcome.RunVerdict;
import dev.troupe.reports.outcome.Summary;
import dev.troupe.scenarios.JobRegistry;
import dev.troupe.scenarios.RaftTrace;
import dev.troupe.scenarios.ScenarioRunner;
import dev.troupe.scenarios.Scripts;
import dev.troupe.scenarios.stage.ClusterStage;
import dev.troupe.scenarios.stage.SimulatedStage;
import dev.troupe.scenarios.stage.Stage;
import dev.troupe.scenarios.sweep.SeedSweep;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import java.util.function.IntSupplier;
import picocli.CommandLine.Command;
import picocli.CommandLine.Help.Ansi;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

@Command(
    name = "run",
    description =
        "Runs a scenario on real JVMs or in the simulation, first with the naive twin and then"
            + " with the pattern, and checks both.",
    footer =
        "%nExit codes: 0 the pattern holds and its twin broke, 1 the pattern is broken, 2 bad input,"
            + " 3 inconclusive, 70 a defect in Troupe.")
public final class RunCommand implements Callable<Integer> {

  private static final int MAX_PROCESSES = 50;
  private static final int MAX_SIMULATED = 10_000;

  @Spec CommandSpec spec;

  @Parameters(
      paramLabel = "NAME",
      description =
          "the name of a scenario (see 'list'), or the path of a script. If its workload is a class of your Maven project, that project is compiled first")
  String name;

  @Option(
      names = "--world",
      paramLabel = "WORLD",
      defaultValue = "cluster",
      description = "cluster (real JVMs) or sim (simulated nodes, simulated time); default cluster")
  World world;

  @Option(
      names = "--seed",
      paramLabel = "N",
      description =
          "on real JVMs, seeds the clients' choices; in the simulation, also the schedule and the"
              + " random faults, so the same seed gives the same trace")
  Long seed;

  @Option(
      names = "--seeds",
      paramLabel = "A..B",
      converter = SeedRange.Converter.class,
      description = "run a sweep: simulate the kept seeds and then these, on all cores")
  SeedRange seeds;

  @Option(
      names = "--time-budget",
      paramLabel = "TIME",
      converter = DurationConverter.class,
      description =
          "in a sweep, start no further seed after this time and do not shrink failures. The kept"
              + " seeds and one new seed always run")
  Duration timeBudget;

  @Option(
      names = "--keep-seeds",
      description =
          "in a sweep, append seeds that break the pattern to NAME.seeds beside the script")
  boolean keepSeeds;

  @Option(
      names = "--swarm",
      negatable = true,
      description =
          "whether the seed adds random faults to the script's; on by default in the simulation"
              + " when a seed is given")
  Boolean swarm;

  @Option(
      names = "--shrink",
      description =
          "in the simulation, reduce a failure to the fewest faults, nodes, clients and requests"
              + " that still fail, and write it as a script with a report. If the pattern holds,"
              + " shrinks the twin's failure. A sweep shrinks its first broken seed automatically")
  boolean shrink;

  @Option(
      names = "--nodes",
      paramLabel = "N",
      description = "override the script's number of nodes; the simulation can run hundreds")
  Integer nodes;

  @Option(
      names = "--raft-trace",
      paramLabel = "FILE",
      description =
          "write each step of the pattern's replicated log as a line of JSON, in the vocabulary of"
              + " etcd-io/raft's state trace")
  Path raftTrace;

  @Option(names = "--json", paramLabel = "FILE", description = "write the outcome as JSON")
  Path json;

  @Option(
      names = "--out",
      paramLabel = "FOLDER",
      description =
          "the folder for histories, logs and the report; by default a new folder under"
              + " modules/cli/target/runs in a writable checkout, otherwise under ./troupe-runs")
  Path out;

  @Mixin StartLimit startLimit;

  /** Names as on the command line. */
  enum World {
    cluster,
    sim
  }

  /** Validates all input before it starts anything. */
  @Override
  public Integer call() {
    checkOptions();
    OptionalInt delegated = Project.runThereIfNeeded(spec, name);
    if (delegated.isPresent()) {
      return delegated.getAsInt();
    }
    if (world == World.sim) {
      SimulatedStage.installAgent();
    }
    Script named = Scripts.named(name, Installation.scenarios());
    if (json != null) {
      OutputPaths.file(spec, "--json", json);
    }
    if (raftTrace != null) {
      checkRaftTrace(named);
    }
    Path folder =
        out == null ? Installation.newRun(named.name()) : OutputPaths.folder(spec, "--out", out);
    Script script = nodes == null ? named : resized(named, folder);
    PrintWriter terminal = spec.commandLine().getOut();
    terminal.println(script.name());
    if (!script.story().isEmpty()) {
      terminal.println(TextFormat.wrapped(script.story(), "  "));
    }
    IntSupplier play =
        () -> seeds == null ? playOne(script, folder, terminal) : playAll(script, folder, terminal);
    boolean isNoisy = world == World.sim && JobRegistry.job(script).application().isPresent();
    int code = isNoisy ? SimulatedLogs.without(play) : play.getAsInt();
    terminal.println("files:  " + folder.toAbsolutePath());
    if (raftTrace != null) {
      terminal.println("raft:   " + raftTrace.toAbsolutePath());
    }
    if (json != null) {
      terminal.println("json:   " + json.toAbsolutePath());
    }
    terminal.flush();
    return code;
  }

  private void checkRaftTrace(Script script) {
    rejectIf(seeds != null, "--raft-trace goes with one --seed: a sweep writes no traces");
    rejectIf(
        JobRegistry.job(script).group().isEmpty(),
        "--raft-trace: the nodes of %s have no replicated log".formatted(script.name()));
    OutputPaths.file(spec, "--raft-trace", raftTrace);
  }

  private void checkOptions() {
    boolean sweep = seeds != null;
    boolean real = world != World.sim;
    String needsSimulation = " needs --world sim: runs on real JVMs are not deterministic";
    String needsSweep = " applies to a sweep: add --world sim --seeds A..B";
    rejectIf(sweep && real, "--seeds" + needsSimulation);
    rejectIf(sweep && seed != null, "--seed and --seeds: give one of them");
    rejectIf(shrink && real, "--shrink" + needsSimulation);
    rejectIf(
        shrink && sweep,
        "--shrink goes with one --seed: a sweep shrinks its first failure automatically");
    rejectIf(keepSeeds && !sweep, "--keep-seeds" + needsSweep);
    rejectIf(timeBudget != null && !sweep, "--time-budget" + needsSweep);
    int max = real ? MAX_PROCESSES : MAX_SIMULATED;
    rejectIf(
        nodes != null && (nodes < 1 || nodes > max),
        "--nodes: 1 to %d in this world, not %d".formatted(max, nodes));
  }

  private void rejectIf(boolean invalid, String message) {
    if (invalid) {
      throw new ParameterException(spec.commandLine(), message);
    }
  }

  /** Writes the resized script to a file, so that the run's folder has the script that ran. */
  private Script resized(Script script, Path folder) {
    return Scripts.written(script.withNodes(nodes), folder.resolve(script.name() + ".conf"));
  }

  private int playOne(Script script, Path folder, PrintWriter terminal) {
    long drawn = seed == null ? 1 : seed;
    boolean more = swarm == null ? world == World.sim && seed != null : swarm;
    Script played = JobRegistry.ofSeed(script, drawn, more);
    if (JobRegistry.isCalm(script, drawn)) {
      terminal.printf("  seed %d runs without any fault%n", drawn);
    }
    Outcome outcome =
        world == World.sim
            ? play(played, new SimulatedStage(), drawn, folder, it -> terminal.println("  " + it))
            : playSeen(played, drawn, folder, terminal);
    terminal.println();
    terminal.print(Summary.of(outcome, Ansi.AUTO.enabled()));
    terminal.println("replay: " + folder.resolve("replay.html"));
    if (outcome.exitCode() == Outcome.BROKEN && JobRegistry.job(script).isUsers()) {
      terminal.print(nextSteps());
    }
    write(outcome.toJson());
    if (shrink) {
      shrink(outcome, new ShrinkRun(played, drawn, folder, terminal), terminal);
    }
    return outcome.exitCode();
  }

  private String nextSteps() {
    if (world == World.cluster) {
      return SeedSweep.offer(Installation.command(), typed());
    }
    String shrinking = "Add --shrink to find the faults and calls that the failure needs.%n";
    return ("repeat: %s%n" + (shrink ? "" : shrinking)).formatted(replay());
  }

  /** Runs on real JVMs and serves the live page meanwhile. */
  private Outcome playSeen(Script script, long drawn, Path folder, PrintWriter terminal) {
    try (var page = LivePage.open(Catalog.told())) {
      terminal.println("see it: " + page.address().resolve("/"));
      Consumer<String> progress = new Progress(terminal);
      var archives = ClassData.of(JobRegistry.job(script), progress);
      var cluster = new ClusterStage(archives, startLimit.limit);
      Outcome outcome =
          play(
              script,
              new LiveStage(cluster, script, page),
              drawn,
              folder,
              progress.andThen(page::say));
      page.say("%s The report: %s".formatted(outcome.conclusion(), outcome.report()));
      return outcome;
    }
  }

  private Outcome play(
      Script script, Stage stage, long drawn, Path folder, Consumer<String> progress) {
    var trace = Optional.ofNullable(raftTrace).map(RaftTrace::new);
    return new ScenarioRunner(script, stage, drawn, Optional.of(folder), trace, progress)
        .play(replay());
  }

  private static void shrink(Outcome outcome, ShrinkRun run, PrintWriter terminal) {
    if (outcome.pattern().verdict() == RunVerdict.BROKEN) {
      run.ofPattern();
    } else if (outcome.twin().filter(it -> it.verdict() == RunVerdict.BROKEN).isPresent()) {
      run.ofTwin();
    } else {
      terminal.println("nothing to shrink: neither the pattern nor the twin broke with this seed");
    }
  }

  private int playAll(Script script, Path folder, PrintWriter terminal) {
    var flags =
        new SweepRun.Flags(swarm == null || swarm, Optional.ofNullable(timeBudget), keepSeeds);
    return new SweepRun(typed(), script, flags, terminal).run(seeds, folder, this::write);
  }

  private String replay() {
    var command = new StringBuilder(Installation.command()).append(" run ").append(typed());
    command.append(world == World.sim ? " --world sim" : "");
    command.append(seed == null ? "" : " --seed " + seed);
    command.append(swarm == null ? "" : swarm ? " --swarm" : " --no-swarm");
    return command.toString();
  }

  private String typed() {
    return nodes == null ? name : name + " --nodes " + nodes;
  }

  private void write(String outcome) {
    if (json == null) {
      return;
    }
    try {
      Files.writeString(json, outcome);
    } catch (IOException e) {
      throw new UncheckedIOException(
          "the outcome cannot be written to %s: %s".formatted(json, e), e);
    }
  }
}
