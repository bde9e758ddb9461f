package dev.troupe.scenarios;

import dev.troupe.checkers.history.HistoryRecorder;
import dev.troupe.harness.run.Run;
import dev.troupe.harness.script.Fault;
import dev.troupe.harness.script.Script;
import dev.troupe.reports.html.Report;
import dev.troupe.reports.html.ReportInput;
import dev.troupe.reports.live.Replay;
import dev.troupe.reports.outcome.Outcome;
import dev.troupe.reports.outcome.RunResult;
import dev.troupe.scenarios.stage.ClientContext;
import dev.troupe.scenarios.stage.Job;
import dev.troupe.scenarios.stage.NodeProgram;
import dev.troupe.scenarios.stage.Scene;
import dev.troupe.scenarios.stage.Stage;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongSupplier;

/**
 * Runs a script on a stage, first with the twin and then with the pattern, and checks both runs.
 */
public final class ScenarioRunner {

  /**
   * The run of either the pattern or the twin.
   *
   * @param result the recording
   * @param verdicts the verdicts
   */
  public record CompletedRun(Run.Result result, RunResult verdicts) {}

  private final Script script;
  private final Job job;
  private final Stage stage;
  private final long seed;
  private final Optional<Path> folder;
  private final Optional<RaftTrace> raftTrace;
  private final Consumer<String> progress;

  private ScenarioRunner(
      Script script,
      Stage stage,
      long seed,
      Optional<Path> folder,
      Optional<RaftTrace> raftTrace,
      Consumer<String> progress) {
    this.script = script;
    this.job = JobRegistry.job(script);
    this.stage = stage;
    this.seed = seed;
    this.folder = folder;
    this.raftTrace = raftTrace;
    this.progress = progress;
  }

  /**
   * Runs the script and writes the report.
   *
   * @param seed on real JVMs, seeds the clients; in the simulation, everything
   * @param folder the folder for this run's files; created if missing
   * @param replay the command that repeats the run, for the report
   * @param progress receives one line per step
   * @throws dev.troupe.harness.world.WorldException if the nodes do not start, or elect no leader
   * @throws UncheckedIOException if the folder cannot be created or written
   */
  public static Outcome play(
      Script script,
      Stage stage,
      long seed,
      Path folder,
      String replay,
      Consumer<String> progress) {
    return play(script, stage, seed, folder, Optional.empty(), replay, progress);
  }

  /**
   * Runs the script, writes the report, and optionally writes the trace of the pattern's Raft log.
   */
  public static Outcome play(
      Script script,
      Stage stage,
      long seed,
      Path folder,
      Optional<RaftTrace> raftTrace,
      String replay,
      Consumer<String> progress) {
    return new ScenarioRunner(script, stage, seed, Optional.of(folder), raftTrace, progress)
        .play(replay);
  }

  /** Runs the twin and the pattern without writing files. For the simulation only. */
  public static Outcome judge(Script script, Stage stage, long seed) {
    var player = silent(script, stage, seed);
    var twin = script.twin().map(player::runTwin);
    return player.outcome(player.runPattern(), twin, "");
  }

  /** Runs only the pattern, without writing files. */
  public static CompletedRun pattern(Script script, Stage stage, long seed) {
    return silent(script, stage, seed).runPattern();
  }

  /** Runs only the pattern, with this cast, without writing files. */
  static CompletedRun pattern(Script script, Stage stage, long seed, NodeProgram cast) {
    return silent(script, stage, seed).runPattern(cast);
  }

  /** Runs only the twin, without writing files. The script must have one. */
  public static CompletedRun twin(Script script, Stage stage, long seed) {
    return silent(script, stage, seed).runTwin(script.twin().orElseThrow());
  }

  private static ScenarioRunner silent(Script script, Stage stage, long seed) {
    return new ScenarioRunner(script, stage, seed, Optional.empty(), Optional.empty(), line -> {});
  }

  private Outcome play(String replay) {
    Optional<CompletedRun> twin = script.twin().map(this::runTwin);
    CompletedRun pattern = runPattern();
    Path report = folder.orElseThrow().resolve("report.html");
    var outcome = outcome(pattern, twin, report.toString());
    var input =
        new ReportInput(
            outcome,
            script.story(),
            script.patterns(),
            replay,
            pattern.result().recording().drawn(job.marks()),
            twin.map(side -> side.result().recording().drawn(job.marks())));
    Report.write(input, report);
    Replay.write(input, report.resolveSibling("replay.html"));
    return outcome;
  }

  private Outcome outcome(CompletedRun pattern, Optional<CompletedRun> twin, String report) {
    return new Outcome(
        script.name(),
        stage.world(),
        seed,
        pattern.verdicts(),
        twin.map(CompletedRun::verdicts),
        report);
  }

  private CompletedRun runTwin(Script.Twin twin) {
    return play(
        "twin",
        ScenarioNode.cast(job, Optional.of(twin.of())),
        Optional.empty(),
        "Naive twin: " + job.twins().get(twin.of()).difference(),
        result -> RunChecker.twin(script, result, twin.mustBreak()));
  }

  private CompletedRun runPattern() {
    return runPattern(ScenarioNode.cast(job, Optional.empty()));
  }

  private CompletedRun runPattern(NodeProgram cast) {
    return play(
        "pattern",
        cast,
        raftTrace,
        "Pattern: " + String.join(", ", script.patterns()),
        result -> RunChecker.pattern(script, result));
  }

  private CompletedRun play(
      String name,
      NodeProgram cast,
      Optional<RaftTrace> raft,
      String title,
      Function<Run.Result, RunResult> checker) {
    Optional<Path> own = folder.map(all -> makeFolder(all.resolve(name)));
    Consumer<String> told = line -> progress.accept(name + ": " + line);
    SortedMap<String, Object> more =
        raft.isPresent() ? RaftTrace.SETTINGS : Collections.emptySortedMap();
    var faults = script.faults().stream().map(Fault::action).toList();
    var side = new Stage.Side(job, cast, script.nodes(), seed, own, more, faults);
    try (var scene = stage.open(side, told);
        var history = history(own, scene)) {
      var result =
          Run.play(
              script,
              scene.world(),
              history,
              title,
              job.group(),
              world ->
                  job.clients(
                      ClientContext.of(scene, history, script.workload(), seed, job.slack())),
              files(own),
              line -> told.accept(stage.stamped(scene.world().now(), line)));
      raft.ifPresent(trace -> trace.write(result.recording(), job.group().orElseThrow()));
      return new CompletedRun(result, checker.apply(result).traced(scene.trace().get()));
    }
  }

  private static HistoryRecorder history(Optional<Path> folder, Scene scene) {
    LongSupplier clock = () -> scene.world().now().toNanos();
    return folder
        .map(own -> new HistoryRecorder(historyFile(own), clock))
        .orElseGet(() -> HistoryRecorder.inMemory(clock));
  }

  private static Map<String, Path> files(Optional<Path> folder) {
    var files = new LinkedHashMap<String, Path>();
    folder.ifPresent(
        own -> {
          files.put("history", historyFile(own));
          files.put("nodes", own);
        });
    return files;
  }

  private static Path historyFile(Path folder) {
    return folder.resolve("history.jsonl");
  }

  private static Path makeFolder(Path folder) {
    try {
      return Files.createDirectories(folder);
    } catch (IOException e) {
      throw new UncheckedIOException("cannot create the folder %s: %s".formatted(folder, e), e);
    }
  }
}
