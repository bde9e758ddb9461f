package dev.troupe.benchmarks.peers.contest;

import dev.troupe.benchmarks.load.Measured;
import dev.troupe.benchmarks.results.Results;
import dev.troupe.benchmarks.results.Samples;
import dev.troupe.benchmarks.results.Usage;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;

/**
 * Gives contestants short turns, so that changes in the machine's speed affect all alike. One that
 * fails is killed, and the others continue.
 */
public final class Contest implements AutoCloseable {

  private static final String METHOD =
      """
      Each contestant warms up until its compiler threads take under 5 %% of its processes' CPU time, for at most %d s.
      Results are medians of alternating rounds, with the range, and ratios pair the turns of one round. Idle contestants use CPU too.
      So during a turn, a ballast thread of the driver uses what that contestant uses when idle, and all have the same background load.
      CPU time is per request. CPU time and memory do not include a database.""";

  /** How much longer than planned a step may take. */
  private static final Duration GRACE = Duration.ofMinutes(2);

  /** A process that uses more has a backlog, which does not last through the rounds. */
  private static final double MAX_IDLE_CORES = 0.05;

  private final Plan plan;
  private final Results results;
  private final Attempts attempts;
  private final List<Contestant> running = new ArrayList<>();

  public Contest(Plan plan, Results results) {
    this.plan = plan;
    this.results = results;
    this.attempts = new Attempts(results, plan.file());
    results.line(METHOD, plan.warmUp().toSeconds());
  }

  /** Starts a contestant, and returns it once it is ready. */
  public <C extends Contestant> Optional<C> enter(String name, Callable<C> start)
      throws InterruptedException {
    System.err.println("Starting " + name);
    Optional<C> started = attempts.run(name, GRACE, start);
    if (started.isEmpty()) {
      return started;
    }
    C contestant = started.get();
    running.add(contestant);
    return attempt(
        contestant,
        Duration.ZERO,
        () -> {
          contestant.awaitReady();
          return contestant;
        });
  }

  /** Returns the contestants that have neither failed nor left, in the order of their entry. */
  public List<Contestant> running() {
    return List.copyOf(running);
  }

  public void remove(Contestant contestant) {
    if (running.remove(contestant)) {
      contestant.close();
    }
  }

  /** Runs a step of a running contestant, which is removed if the step fails. */
  public <T> Optional<T> attempt(Contestant contestant, Duration planned, Callable<T> step)
      throws InterruptedException {
    Optional<T> result =
        running.contains(contestant)
            ? attempts.run(contestant.name(), planned.plus(GRACE), step)
            : Optional.empty();
    if (result.isEmpty()) {
      remove(contestant);
    }
    return result;
  }

  public Optional<Turn> turn(String phase, Contestant contestant, Workload workload, Duration time)
      throws InterruptedException {
    return attempt(contestant, time, () -> Turn.take(phase, contestant, workload, time));
  }

  /** Warms up each contestant with its workloads, and adds the table of JVM options. */
  public void warmUp(Function<Contestant, List<Workload>> workloads) throws InterruptedException {
    results.table("| contestant | warm-up, s | JVM options |");
    for (Contestant it : running()) {
      var spent = attempt(it, plan.warmUp(), () -> Turn.warmUp(plan, it, workloads.apply(it)));
      results.line(
          "| %s | %s | %s |",
          it.name(),
          spent.map(time -> Long.toString(time.toSeconds())).orElse("failed"),
          it.jvmOptions());
    }
  }

  /** Runs the rounds of one workload, and adds their tables. */
  public void compare(Workload workload, List<Contestant> contestants, int rounds, Duration time)
      throws InterruptedException {
    Map<Contestant, Double> idle = idleCores(contestants);
    var turns = new LinkedHashMap<String, List<Turn>>();
    for (int round = 1; round <= rounds; round++) {
      // The order alternates, because a contestant's deferred work runs during the next turn.
      for (Contestant it : round % 2 == 0 ? contestants.reversed() : contestants) {
        var ballast = new Ballast(idle.getOrDefault(it, 0.0));
        try (ballast) {
          turn("round %d of %d".formatted(round, rounds), it, workload, time)
              .ifPresent(
                  turn -> turns.computeIfAbsent(it.name(), any -> new ArrayList<>()).add(turn));
        }
      }
    }
    tabulate("%s, turns of %d s".formatted(workload, time.toSeconds()), turns);
    results.line(
        "\nBallast, in cores: %s.",
        contestants.stream()
            .map(it -> Results.format("%s: %.2f", it.name(), idle.getOrDefault(it, 0.0)))
            .collect(Collectors.joining("; ")));
  }

  /** Takes the lowest of three samples, because a compiler or a collector may still be at work. */
  private Map<Contestant, Double> idleCores(List<Contestant> contestants)
      throws InterruptedException {
    Duration time = plan.turn().dividedBy(3);
    var cores = new HashMap<Contestant, Double>();
    contestants.forEach(it -> cores.put(it, MAX_IDLE_CORES * it.processes().size()));
    for (int sample = 0; sample < 3; sample++) {
      var before =
          contestants.stream()
              .collect(Collectors.toMap(it -> it, it -> Usage.cpu(it.processes().stream())));
      Thread.sleep(time);
      before.forEach(
          (it, cpu) ->
              cores.merge(
                  it,
                  (double) Usage.cpu(it.processes().stream()).minus(cpu).toNanos()
                      / (double) time.toNanos(),
                  Math::min));
    }
    return cores;
  }

  /** Adds each contestant's results, and its ratios to those before it. */
  public void tabulate(String title, Map<String, List<Turn>> turns) {
    results.section(title);
    results.table(
        "| contestant | rounds | per second | p50, ms | p99, ms | failed | compilers | CPU, µs | CPU with clients, µs | largest process, MiB |");
    turns.forEach(this::row);
    results.table("| ratio | rate | p99 | both warm |");
    var all = List.copyOf(turns.entrySet());
    for (int i = 1; i < all.size(); i++) {
      for (var other : all.subList(0, i)) {
        ratio(
            all.get(i).getKey() + " ÷ " + other.getKey(), all.get(i).getValue(), other.getValue());
      }
    }
  }

  private void row(String name, List<Turn> turns) {
    results.line(
        "| %s | %d | %s | %.1f | %s | %d | %s | %,.0f | %,.0f | %,.0f |",
        name,
        turns.size(),
        Samples.of(turns, Turn::rate).format("%,.0f"),
        Measured.median(turns, it -> it.measured().millis(0.5)),
        Samples.of(turns, Turn::p99).format("%.1f"),
        turns.stream().mapToLong(it -> it.measured().failed()).sum(),
        Turn.compilers(turns),
        Measured.median(turns, it -> it.measured().microsEach(it.cpu())),
        Measured.median(turns, it -> it.measured().microsEach(it.totalCpu())),
        Measured.median(turns, Turn::mebibytes));
  }

  private void ratio(String name, List<Turn> ours, List<Turn> theirs) {
    int rounds = Math.min(ours.size(), theirs.size());
    Function<ToDoubleFunction<Turn>, String> paired =
        figure ->
            Samples.of(ours.subList(0, rounds), figure)
                .dividedBy(Samples.of(theirs.subList(0, rounds), figure))
                .format("%.2f");
    results.line(
        "| %s | %s | %s | %s |",
        name,
        paired.apply(Turn::rate),
        paired.apply(Turn::p99),
        Turn.isWarm(ours) && Turn.isWarm(theirs) ? "yes" : "no");
  }

  /** Writes the results, and returns the exit code. */
  public int finish() throws IOException {
    return attempts.finish();
  }

  @Override
  public void close() {
    running().forEach(this::remove);
  }
}
