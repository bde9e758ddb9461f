package dev.troupe.benchmarks.peers.overload;

import dev.troupe.benchmarks.load.ChildJvm;
import dev.troupe.benchmarks.load.Measured;
import dev.troupe.benchmarks.load.Wait;
import dev.troupe.benchmarks.peers.contest.Application;
import dev.troupe.benchmarks.peers.contest.Plan;
import dev.troupe.benchmarks.peers.contest.Turn;
import dev.troupe.benchmarks.peers.contest.Workload;
import dev.troupe.benchmarks.peers.overload.OpenLoop.Interval;
import dev.troupe.benchmarks.results.Results;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The measurements of one workload on a cluster of {@link OverloadNode} that has just been
 * launched.
 */
record OverloadRun(Plan plan, Results results, Application nodes, Workload workload) {

  private static final int FACTOR = 10;
  private static final int INTERVALS = 10;
  private static final double QUOTA_CORES = 0.2;
  private static final Duration POLL = Duration.ofMillis(20);

  void overload() throws Exception {
    nodes.awaitReady();
    Turn.warmUp(plan, nodes, List.of(workload));
    double heap = nodes.max("heap");
    Turn before = Turn.take("capacity", nodes, workload, plan.turns(2));
    if (before.measured().count() == 0) {
      throw new IllegalStateException("no request was answered before the overload");
    }
    double elections = nodes.max("elections");

    results.table(
        "| until, s | sent/s | in time/s | of the capacity | rejected | timed out | other failures | p99, ms | heap, MB |");
    var intervals = new ArrayList<Interval>();
    Duration took = Duration.ZERO;
    for (int i = 0; i < INTERVALS; i++) {
      intervals.add(offer(FACTOR * before.rate(), plan.turns(2)));
      took = took.plus(intervals.getLast().answers().took());
      row(Long.toString(took.toSeconds()), intervals.getLast(), before);
    }
    var all = Interval.sum(intervals, took);
    row("all", all, before);

    results.line("\nLatency is normal %s.", recovery(before.p99()));
    results.line(
        "Elections during the load and the recovery: %.0f.", nodes.max("elections") - elections);
    Turn after = Turn.take("capacity", nodes, workload, plan.turns(2));
    Interval rest = offer(0, Duration.ZERO);
    results.line(
        "Of the requests that were open when the load ended, %d were answered in time, and %d timed out.",
        rest.answers().count(), rest.timedOut());
    results.table(
        "| capacity | per second | p99, ms | failed | compilers | sent ÷ capacity | in time ÷ capacity | live heap, MB |");
    capacity("before", before, all, heap);
    capacity("afterwards", after, all, nodes.max("heap"));
    killLeader();
  }

  private Interval offer(double perSecond, Duration time) throws IOException {
    long began = System.nanoTime();
    var shares =
        nodes.askAll(
            "open %s %d".formatted(perSecond / nodes.jvms().size(), time.toMillis()),
            Interval.class);
    return Interval.sum(shares, Duration.ofNanos(System.nanoTime() - began));
  }

  private void row(String name, Interval interval, Turn capacity) {
    Measured answers = interval.answers();
    results.line(
        "| %s | %,.0f | %,.0f | %.2f | %d | %d | %d | %,.0f | %.0f |",
        name,
        interval.sentPerSecond(),
        answers.perSecond(),
        answers.perSecond() / capacity.rate(),
        interval.rejected(),
        interval.timedOut(),
        answers.failed(),
        answers.millis(0.99),
        interval.heapBytes() / 1e6);
  }

  private void capacity(String name, Turn turn, Interval load, double heap) {
    results.line(
        "| %s | %,.0f | %,.0f | %d | %s | %.1f | %.2f | %.0f |",
        name,
        turn.rate(),
        turn.p99(),
        turn.measured().failed(),
        Turn.compilers(List.of(turn)),
        load.sentPerSecond() / turn.rate(),
        load.answers().perSecond() / turn.rate(),
        heap);
  }

  private String recovery(double normalP99) throws IOException {
    long began = System.nanoTime();
    long limit = plan.turns(2 * INTERVALS).toSeconds();
    for (double at = 0; at < (double) limit; at = secondsSince(began)) {
      Measured probe = nodes.run(workload, Duration.ofSeconds(1));
      if (probe.failed() == 0 && probe.millis(0.99) <= 2 * normalP99) {
        return Results.format("%.1f s after the load", at);
      }
    }
    return "in none of the %d s after the load".formatted(limit);
  }

  private void killLeader() throws Exception {
    int leader =
        Wait.forValue(
            "there is a leader",
            () ->
                Optional.of(nodes.askAll("leads", Integer.class).indexOf(1)).filter(it -> it >= 0));
    var survivors = new ArrayList<>(nodes.jvms());
    long began = System.nanoTime();
    survivors.remove(leader).close();
    while (ChildJvm.askAll(survivors, any -> "leads").getMax() == 0) {
      Thread.sleep(POLL);
    }
    results.line("\nA killed leader is replaced after %.2f s.", secondsSince(began));
  }

  void coldStart() throws Exception {
    long began = System.nanoTime();
    var quota = new CpuQuota(nodes.processes(), QUOTA_CORES);
    try (quota) {
      nodes.awaitReady();
      results.line(
          "With %.1f cores each, all nodes have run a saga after %.0f s and %.0f elections.",
          QUOTA_CORES, secondsSince(began), nodes.max("elections"));
      results.table(
          "| until, s | sagas/s | p99, ms | failed | cores per node | compilers | elections since the launch |");
      for (int i = 0; i < plan.rounds(); i++) {
        long turnBegan = System.nanoTime();
        Turn turn = Turn.take("cold", nodes, workload, plan.turns(2));
        double cores = turn.cpu().toMillis() / 1e3 / secondsSince(turnBegan) / nodes.jvms().size();
        results.line(
            "| %.0f | %.1f | %,.0f | %d | %.2f | %s | %.0f |",
            secondsSince(began),
            turn.rate(),
            turn.p99(),
            turn.measured().failed(),
            cores,
            Turn.compilers(List.of(turn)),
            nodes.max("elections"));
      }
    }
  }

  private static double secondsSince(long nanos) {
    return (System.nanoTime() - nanos) / 1e9;
  }
}
