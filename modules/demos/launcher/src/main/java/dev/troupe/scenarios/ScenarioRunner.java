package dev.troupe.scenarios;

import com.typesafe.config.ConfigFactory;
import dev.troupe.checkers.Verdict;
import dev.troupe.checkers.history.HistoryRecorder;
import dev.troupe.harness.run.Run;
import dev.troupe.harness.script.Fault;
import dev.troupe.harness.script.Script;
import dev.troupe.harness.support.Tooling;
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
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongSupplier;

/**
 * Runs a script on a stage, first with the twin and then with the pattern, and checks both runs.
 *
 * @param seed on real JVMs, seeds the clients; in the simulation, everything
 * @param folder the folder for this run's files, which is created if missing; empty to write none
 * @param raftTrace where to write the trace of the pattern's Raft log
 * @param progress receives one line per step
 */
public record ScenarioRunner(
    Script script,
    Stage stage,
    long seed,
    Optional<Path> folder,
    Optional<RaftTrace> raftTrace,
    Consumer<String> progress) {

  /**
   * The run of either the pattern or the twin.
   *
   * @param result the recording
   * @param verdicts the verdicts
   */
  public record CompletedRun(Run.Result result, RunResult verdicts) {

    /** Whether nothing went wrong, but the run never got into the scripted situation. */
    private boolean missedItsSituation() {
      return result.settled()
          && verdicts.checks().stream().noneMatch(check -> check.verdict() == Verdict.BROKEN)
          && (!result.notInjected().isEmpty() || verdicts.reached().containsValue(0L));
    }
  }

  /** Calls {@link #play(String)} without a Raft trace. */
  public static Outcome play(
      Script script,
      Stage stage,
      long seed,
      Path folder,
      String replay,
      Consumer<String> progress) {
    return new ScenarioRunner(script, stage, seed, Optional.of(folder), Optional.empty(), progress)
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

  private Job job() {
    return JobRegistry.job(script);
  }

  /**
   * Runs the script and writes the report.
   *
   * @param replay the command that repeats the run, for the report
   * @throws dev.troupe.harness.world.WorldException if the nodes do not start, or elect no leader
   * @throws UncheckedIOException if the folder cannot be created or written
   */
  public Outcome play(String replay) {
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
            pattern.result().recording().drawn(job().marks()),
            twin.map(side -> side.result().recording().drawn(job().marks())));
    Report.write(input, report);
    Replay.write(input, report.resolveSibling("replay.html"));
    return outcome;
  }

  private Outcome outcome(CompletedRun pattern, Optional<CompletedRun> twin, String report) {
    var twinVerdicts = twin.map(CompletedRun::verdicts);
    return new Outcome(
        script.name(),
        stage.world(),
        seed,
        pattern.verdicts(),
        twinVerdicts,
        report,
        job().subject());
  }

  private CompletedRun runTwin(Script.Twin twin) {
    String title = "Naive twin: " + job().twins().get(twin.of()).difference();
    var cast = ScenarioNode.cast(job(), Optional.of(twin.of()));
    return play(
        "twin", cast, Optional.empty(), title, it -> RunChecker.twin(script, it, twin.mustBreak()));
  }

  private CompletedRun runPattern() {
    return runPattern(ScenarioNode.cast(job(), Optional.empty()));
  }

  private CompletedRun runPattern(NodeProgram cast) {
    String title =
        job().isUsers()
            ? job().name()
            : "Pattern: "
                + (script.patterns().isEmpty()
                    ? job().name()
                    : String.join(", ", script.patterns()));
    return play(job().subject(), cast, raftTrace, title, it -> RunChecker.pattern(script, it));
  }

  /** On real JVMs a fault races with the nodes, so a run that it has missed is repeated once. */
  private CompletedRun play(
      String name,
      NodeProgram cast,
      Optional<RaftTrace> raft,
      String title,
      Function<Run.Result, RunResult> checker) {
    CompletedRun first = playOnce(name, cast, raft, title, checker);
    if (!stage.world().equals("cluster") || !first.missedItsSituation()) {
      return first;
    }
    Path kept = setAside(folder.orElseThrow().resolve(name));
    progress.accept(
        "%s: no check failed, but the scripted situation did not arise. Repeating once; this run's files are in %s"
            .formatted(name, kept));
    return playOnce(name, cast, raft, title, checker);
  }

  private static Path setAside(Path run) {
    Path kept = run.resolveSibling(run.getFileName() + "-missed");
    try {
      Tooling.deleteFolder(kept);
      return Files.move(run, kept);
    } catch (IOException e) {
      throw new UncheckedIOException("cannot move %s to %s: %s".formatted(run, kept, e), e);
    }
  }

  private CompletedRun playOnce(
      String name,
      NodeProgram cast,
      Optional<RaftTrace> raft,
      String title,
      Function<Run.Result, RunResult> checker) {
    Optional<Path> own = folder.map(all -> makeFolder(all.resolve(name)));
    Consumer<String> told = line -> progress.accept(name + ": " + line);
    var more =
        ConfigFactory.parseMap(raft.isPresent() ? RaftTrace.SETTINGS : Map.of())
            .withFallback(script.settings());
    var faults = script.faults().stream().map(Fault::action).toList();
    var side =
        new Stage.Side(job(), cast, script.nodes(), seed, own, more, faults, script.workload());
    try (var scene = stage.open(side, told);
        var history = history(own, scene)) {
      var result =
          Run.play(
              script,
              scene.world(),
              history,
              title,
              job().group(),
              world ->
                  job()
                      .clients(
                          ClientContext.of(scene, history, script.workload(), seed, job().slack())),
              files(own),
              line -> told.accept(stage.stamped(scene.world().now(), line)));
      raft.ifPresent(trace -> trace.write(result.recording(), job().group().orElseThrow()));
      RunResult verdicts = checker.apply(result).traced(scene.trace().get());
      return new CompletedRun(
          result,
          job().isUsers() && own.isPresent()
              ? verdicts.explained(Explanation.of(result, verdicts, scene.world()))
              : verdicts);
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
