package dev.troupe.benchmarks.peers.contest;

import dev.troupe.benchmarks.load.Measured;
import dev.troupe.benchmarks.results.Results;
import dev.troupe.benchmarks.results.Usage;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * One run of one contestant. It reads Linux's {@code /proc}.
 *
 * @param cpu of the contestant's processes
 * @param totalCpu of those processes and the JVM of their clients
 * @param compilerCpu the part of that total which their JIT compiler threads took
 * @param mebibytes the resident memory of the largest process afterwards
 */
public record Turn(
    Measured measured, Duration cpu, Duration totalCpu, Duration compilerCpu, double mebibytes) {

  private static final double WARM_PERCENT = 5;
  private static final Duration CLOCK_TICK = Duration.ofMillis(10);

  /** Runs the workload, and prints a line of progress. */
  public static Turn take(String phase, Contestant contestant, Workload workload, Duration time)
      throws Exception {
    var processes = contestant.processes();
    var all = contestant.processesWithClients();
    Map<File, Long> compilers = compilerTicks(all);
    Duration cpu = Usage.cpu(processes.stream());
    Duration totalCpu = Usage.cpu(all.stream());
    Measured measured = contestant.run(workload, time);
    long ticks =
        compilerTicks(all).entrySet().stream()
            .mapToLong(it -> it.getValue() - compilers.getOrDefault(it.getKey(), 0L))
            .sum();
    var turn =
        new Turn(
            measured,
            Usage.cpu(processes.stream()).minus(cpu),
            Usage.cpu(all.stream()).minus(totalCpu),
            CLOCK_TICK.multipliedBy(ticks),
            processes.stream().mapToDouble(Turn::residentMebibytes).max().orElseThrow());
    System.err.printf(
        "  %s; %s; %s: %.0f/s, p99 %.0f ms, %d failed, compilers %s%n",
        phase,
        contestant.name(),
        workload,
        turn.rate(),
        turn.p99(),
        measured.failed(),
        compilers(List.of(turn)));
    return turn;
  }

  /**
   * Repeats the workloads until two rounds together are warm, or the plan's limit is reached.
   * Returns the time taken.
   */
  public static Duration warmUp(Plan plan, Contestant contestant, List<Workload> workloads)
      throws Exception {
    int window = 2 * workloads.size();
    var turns = new ArrayList<Turn>();
    Duration spent = Duration.ZERO;
    while (spent.compareTo(plan.warmUp()) < 0
        && (turns.size() < window || !isWarm(turns.subList(turns.size() - window, turns.size())))) {
      turns.add(
          take(
              "warm-up at %d s".formatted(spent.toSeconds()),
              contestant,
              workloads.get(turns.size() % workloads.size()),
              plan.turn()));
      spent = spent.plus(turns.getLast().measured().took());
    }
    return spent;
  }

  public double rate() {
    return measured.perSecond();
  }

  public double p99() {
    return measured.millis(0.99);
  }

  /** Formats the compilers' share of the CPU time, with a mark if it is too high. */
  public static String compilers(List<Turn> turns) {
    return Results.format("%.1f %%%s", compilerPercent(turns), isWarm(turns) ? "" : ", not warm");
  }

  static boolean isWarm(List<Turn> turns) {
    return compilerPercent(turns) < WARM_PERCENT;
  }

  private static double compilerPercent(List<Turn> turns) {
    return 100.0
        * turns.stream().mapToLong(it -> it.compilerCpu().toMillis()).sum()
        / Math.max(1, turns.stream().mapToLong(it -> it.totalCpu().toMillis()).sum());
  }

  private static double residentMebibytes(ProcessHandle process) {
    return Usage.procNumber(Path.of("/proc/" + process.pid(), "status"), "VmRSS:")
            .orElseThrow(
                () -> new IllegalStateException("process %d has exited".formatted(process.pid())))
        / 1024.0;
  }

  /** Returns the CPU time by thread, because a JVM stops idle compiler threads. */
  private static Map<File, Long> compilerTicks(List<ProcessHandle> processes) {
    return processes.stream()
        .flatMap(it -> Stream.ofNullable(new File("/proc/" + it.pid(), "task").listFiles()))
        .flatMap(Stream::of)
        .flatMap(thread -> ticksIfCompiler(thread).map(ticks -> Map.entry(thread, ticks)).stream())
        .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
  }

  private static Optional<Long> ticksIfCompiler(File thread) {
    try {
      String stat = Files.readString(thread.toPath().resolve("stat"));
      String[] fields = stat.substring(stat.lastIndexOf(')') + 2).split(" ", -1);
      return stat.contains(" CompilerThre")
          ? Optional.of(Long.parseLong(fields[11]) + Long.parseLong(fields[12])) // user, system
          : Optional.empty();
    } catch (IOException exited) {
      return Optional.empty();
    }
  }
}
