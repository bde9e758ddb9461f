package dev.troupe.harness.run;

import dev.troupe.checkers.CheckResult;
import dev.troupe.checkers.history.HistoryRecorder;
import dev.troupe.core.trace.TraceEvent;
import dev.troupe.harness.recording.Marks;
import dev.troupe.harness.recording.Recording;
import dev.troupe.harness.script.Script;
import dev.troupe.harness.world.ApplicationException;
import dev.troupe.harness.world.FailureText;
import dev.troupe.harness.world.World;
import dev.troupe.harness.world.WorldException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** One run of a script in one world. */
public final class Run {

  /** How long ready nodes may take to elect a leader, and to become ready for the clients. */
  private static final Duration AT_FIRST = Duration.ofSeconds(30);

  /** How long the clients continue after the last fault is healed. */
  private static final Duration AFTERMATH = Duration.ofSeconds(2);

  /**
   * The recording of a run, and whether the run was complete. An incomplete run cannot pass.
   *
   * @param membersUp the time until all nodes were cluster members; empty if they form no cluster
   * @param ready the time until all nodes were ready for requests
   * @param notInjected one sentence for each fault that was not injected and healed as scripted
   * @param settled whether the result was final within the script's {@code settle} time; if not,
   *     the history has the state at that time
   * @param checked the verdicts of clients that evaluate their own checks
   */
  public record Result(
      Recording recording,
      Optional<Duration> membersUp,
      Duration ready,
      List<String> notInjected,
      boolean settled,
      List<CheckResult> checked,
      List<Clients.EndedCall> calls,
      List<String> summary) {
    public Result {
      notInjected = List.copyOf(notInjected);
    }

    /** Creates the result of clients that leave the checks to the history's checkers. */
    public Result(
        Recording recording,
        Optional<Duration> membersUp,
        Duration ready,
        List<String> notInjected,
        boolean settled) {
      this(recording, membersUp, ready, notInjected, settled, List.of(), List.of(), List.of());
    }
  }

  private final Script script;
  private final World world;
  private final Consumer<String> progress;
  private final List<TraceEvent> events = new ArrayList<>();
  private final Leader leader;
  private final MachineSteps steps = new MachineSteps();
  private final FaultPlan faults;
  private final Set<String> members = new TreeSet<>();
  private Optional<Duration> membersUp = Optional.empty();
  private boolean working;

  private Run(Script script, World world, Optional<String> group, Consumer<String> progress) {
    this.script = script;
    this.world = world;
    this.progress = progress;
    this.leader = new Leader(group);
    this.faults = new FaultPlan(world, leader, script.faults(), progress);
  }

  /**
   * Runs the script, from starting the nodes to the final result, in bounded time. Closes neither
   * the world nor the recorder.
   *
   * @param history where the clients record their calls
   * @param title the recording's title in the report
   * @param group the group whose leader the script refers to, if any; the clients start once it has
   *     one
   * @param clients creates the clients when all nodes are ready and a leader is elected
   * @param files the run's other files by name, for the report and for error messages
   * @param progress receives one line per step
   * @throws WorldException if the nodes do not start, or are not ready for the clients within 30 s
   */
  public static Result play(
      Script script,
      World world,
      HistoryRecorder history,
      String title,
      Optional<String> group,
      Function<World, Clients> clients,
      Map<String, Path> files,
      Consumer<String> progress) {
    var run = new Run(script, world, group, progress);
    Duration ready;
    Clients workload;
    try {
      ready = run.start(files);
      if (group.isPresent()) {
        run.await(() -> run.leader.now().isPresent(), "no leader was elected", () -> "", files);
      }
      workload = clients.apply(world);
      workload.catchUp(List.copyOf(run.events));
      run.await(
          workload::ready,
          "the nodes did not reach the state that the clients need",
          () -> workload.waitingFor().map(": "::concat).orElse(""),
          files);
    } catch (ApplicationException e) {
      throw new WorldException("The application failed while it started: " + e.getMessage(), e);
    }
    workload.expect(script.expect());
    run.reportReady(ready);
    long zeroNanos = world.now().toNanos();
    long zeroMicros = world.traceMicros();
    boolean settled = true;
    List<String> notInjected = List.of();
    List<CheckResult> checked;
    try {
      run.work(workload);
      settled = run.settle(workload);
      notInjected = run.faults.notInjected();
      checked = workload.verdicts();
    } catch (ApplicationException e) {
      checked = stoppedBy(e, script);
    }
    var recording =
        new Recording(
            title,
            world.nodes(),
            group,
            Marks.GENERAL,
            Duration.ofNanos(Math.max(1, world.now().toNanos() - zeroNanos)),
            zeroNanos,
            zeroMicros,
            run.events,
            history.history(),
            run.faults.applied(),
            world.traffic(),
            names(files));
    return new Result(
        recording,
        run.membersUp,
        ready,
        notInjected,
        settled,
        checked,
        workload.calls(),
        workload.summary());
  }

  private static List<CheckResult> stoppedBy(ApplicationException failure, Script script) {
    var checks = new ArrayList<CheckResult>();
    checks.add(CheckResult.broken(FailureText.CHECK, failure.getMessage(), List.of()));
    script.expect().forEach(it -> checks.add(CheckResult.unknown(it, "it was not evaluated")));
    return checks;
  }

  /** Starts the nodes and returns how long they took to become ready. */
  private Duration start(Map<String, Path> files) {
    Duration before = world.now();
    world.onTrace(this::see);
    world.onTrace(event -> countMember(event, before));
    if (!files.isEmpty()) { // without files there is no report that could show them
      world.watchMessages();
    }
    world.start();
    return world.now().minus(before);
  }

  private void await(
      BooleanSupplier condition,
      String otherwise,
      Supplier<String> reason,
      Map<String, Path> files) {
    if (!world.runUntil(condition, AT_FIRST)) {
      throw new WorldException(
          "%s within %s of all nodes being ready%s; %s"
              .formatted(otherwise, seconds(AT_FIRST), reason.get(), places(files)));
    }
  }

  private void reportReady(Duration ready) {
    progress.accept(
        "%sready after %s%s; clients begin"
            .formatted(
                membersUp.map(time -> "members up after " + seconds(time) + ", ").orElse(""),
                seconds(ready),
                leader.now().map(who -> ", " + who + " leads").orElse("")));
    working = true;
  }

  private void countMember(TraceEvent event, Duration begin) {
    if (membersUp.isEmpty()
        && event.what().equals("member-up")
        && members.add(event.node())
        && members.size() == world.nodes().size()) {
      membersUp = Optional.of(world.now().minus(begin));
    }
  }

  private void see(TraceEvent event) {
    if (steps.isRepeated(event)) {
      return;
    }
    events.add(event);
    if (leader.see(event) && working) {
      progress.accept(
          "%s leads in generation %d".formatted(event.node(), event.number("generation")));
    }
    if (!leader.isOfAnotherGroup(event)) {
      faults.see(event);
    }
  }

  /**
   * Runs the clients for the script's duration, and until shortly after the last fault is healed.
   */
  private void work(Clients workload) {
    Duration end = world.now().plus(script.duration());
    workload.begin();
    faults.begin();
    if (!world.runUntil(faults::over, faults.timeout(script.duration()))) {
      faults.end();
    }
    Duration left = end.minus(world.now());
    world.runUntil(() -> false, left.compareTo(AFTERMATH) > 0 ? left : AFTERMATH);
  }

  /** Records the result, if the nodes respond, and returns whether it was final in time. */
  private boolean settle(Clients workload) {
    workload.finish();
    progress.accept("clients stopped; settling");
    Duration before = world.now();
    Duration end = before.plus(script.settle());
    boolean settled = world.runUntil(workload::settled, script.settle());
    Duration extra = Duration.ZERO;
    while (!settled && workload.extraTime().compareTo(extra) > 0) {
      extra = workload.extraTime();
      progress.accept("still settling after " + seconds(world.now().minus(before)));
      settled = world.runUntil(workload::settled, end.plus(extra).minus(world.now()));
    }
    if (settled) {
      progress.accept("settled after " + seconds(world.now().minus(before)));
    } else {
      progress.accept(
          "not settled after %s; recording the end result as it is"
              .formatted(seconds(world.now().minus(before))));
      workload.giveUp();
      world.runUntil(workload::settled, script.settle());
    }
    return settled;
  }

  private static String seconds(Duration duration) {
    return String.format(Locale.ROOT, "%.1f s", duration.toMillis() / 1e3);
  }

  private static String places(Map<String, Path> files) {
    return files.entrySet().stream()
        .map(file -> file.getKey() + ": " + file.getValue())
        .collect(Collectors.joining(", ", "see ", ""));
  }

  private static Map<String, String> names(Map<String, Path> files) {
    var names = new LinkedHashMap<String, String>();
    files.forEach((name, path) -> names.put(name, path.toString()));
    return names;
  }
}
