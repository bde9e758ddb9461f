package dev.troupe.scenarios;

import dev.troupe.checkers.history.HistoryRecorder;
import dev.troupe.harness.run.Run;
import dev.troupe.harness.script.Fault;
import dev.troupe.harness.script.Script;
import dev.troupe.reports.html.Outcome;
import dev.troupe.reports.html.Report;
import dev.troupe.reports.html.ReportInput;
import dev.troupe.reports.html.RunResult;
import dev.troupe.reports.live.Replay;
import dev.troupe.scenarios.stage.Cast;
import dev.troupe.scenarios.stage.ClientContext;
import dev.troupe.scenarios.stage.Job;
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
  public record Played(Run.Result result, RunResult verdicts) {}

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
    var twin = script.twin().map(player::playTwin);
    return player.outcome(player.playPattern(), twin, "");
  }

  /** Runs only the pattern, without writing files. */
  public static Played pattern(Script script, Stage stage, long seed) {
    return silent(script, stage, seed).playPattern();
  }

  /** Runs only the pattern, with this cast, without writing files. */
  static Played pattern(Script script, Stage stage, long seed, Cast cast) {
    return silent(script, stage, seed).playPattern(cast);
  }

  /** Runs only the twin, without writing files. The script must have one. */
  public static Played twin(Script script, Stage stage, long seed) {
    return silent(script, stage, seed).playTwin(script.twin().orElseThrow());
  }

  private static ScenarioRunner silent(Script script, Stage stage, long seed) {
    return new ScenarioRunner(script, stage, seed, Optional.empty(), Optional.empty(), line -> {});
  }

  private Outcome play(String replay) {
    Optional<Played> twin = script.twin().map(this::playTwin);
    Played pattern = playPattern();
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

  private Outcome outcome(Played pattern, Optional<Played> twin, String report) {
    return new Outcome(
        script.name(), stage.world(), seed, pattern.verdicts(), twin.map(Played::verdicts), report);
  }

  private Played playTwin(Script.Twin twin) {
    return play(
        "twin",
        ScenarioNode.cast(job, Optional.of(twin.of())),
        Optional.empty(),
        "Naive twin: " + job.twins().get(twin.of()).difference(),
        result -> RunChecker.twin(script, result, twin.mustBreak()));
  }

  private Played playPattern() {
    return playPattern(ScenarioNode.cast(job, Optional.empty()));
  }

  private Played playPattern(Cast cast) {
    return play(
        "pattern",
        cast,
        raftTrace,
        "Pattern: " + String.join(", ", script.patterns()),
        result -> RunChecker.pattern(script, result));
  }

  private Played play(
      String name,
      Cast cast,
      Optional<RaftTrace> raft,
      String title,
      Function<Run.Result, RunResult> judgement) {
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
      return new Played(result, judgement.apply(result).traced(scene.trace().get()));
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
