package dev.troupe.benchmarks.store;

import dev.troupe.benchmarks.load.Api;
import dev.troupe.benchmarks.load.Jvms;
import dev.troupe.benchmarks.results.Samples;
import dev.troupe.harness.cluster.NodeSpec;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;

/**
 * Two replicas of each key: one is killed, values are written to the other, and the first is
 * restarted.
 */
final class HintsRun {

  /**
   * The results of a run.
   *
   * @param storing the hints stored per second
   * @param replaying the hints replayed per second, from the first that was acknowledged
   * @param fsyncs the journal fsyncs of the node that holds the hints, while writing
   * @param replayFsyncs the same, while replaying
   * @param heap that node's peak sampled heap use
   * @param disk the size of its files after the last write
   */
  record Outcome(
      long writes,
      long hints,
      long bytes,
      Samples storing,
      Samples replaying,
      long expired,
      double fsyncs,
      double replayFsyncs,
      double heap,
      long disk) {}

  private static final String HOLDER = "node-1";
  private static final String TARGET = "node-2";
  private static final Duration LIMIT = Duration.ofHours(1);
  private static final Duration LOOK = Duration.ofMillis(250);

  private final Jvms jvms;
  private final Api api;
  private double heap;

  private HintsRun(Jvms jvms) {
    this.jvms = jvms;
    this.api = jvms.api(HOLDER);
  }

  /**
   * @param bytesPerSecond the replay limit; empty for the default
   * @param jvmFlags the nodes' JVM flags
   */
  static Outcome run(
      Path folder, int writes, Optional<Integer> bytesPerSecond, List<String> jvmFlags)
      throws IOException {
    var nodes =
        List.of(
            new NodeSpec(HOLDER, List.of("store", "writer")),
            new NodeSpec(TARGET, List.of("store")));
    Map<String, Object> settings = new TreeMap<>();
    var ids = nodes.stream().map(NodeSpec::id).toList();
    settings.put("troupe.store.nodes", ids);
    settings.put("troupe.store.replication-factor", 2);
    settings.put("troupe.heartbeat.nodes", ids);
    bytesPerSecond.ifPresent(limit -> settings.put("troupe.hints.bytes-per-second", limit));
    var flags = new ArrayList<>(jvmFlags);
    flags.add("-D" + WritingNode.WRITES + "=" + writes);
    try (var jvms = Jvms.start(folder, WritingNode.class, nodes, settings, flags)) {
      return new HintsRun(jvms).measure();
    }
  }

  private Outcome measure() {
    double before = fsyncs();
    jvms.world().crash(TARGET);
    jvms.until("the writes begin", LIMIT, () -> jvms.first(HOLDER, WritingNode.BEGUN).isPresent());
    Samples storing =
        rates(HintCounters::stored, now -> jvms.first(HOLDER, WritingNode.DONE).isPresent());
    double written = fsyncs();
    HintCounters kept = hints();
    long disk = jvms.bytesOnDisk(HOLDER);
    jvms.world().restart(TARGET);
    jvms.until("the replay begins", LIMIT, () -> HintCounters.at(api).replayed() > 0);
    Samples replaying = rates(HintCounters::replayed, now -> now.waiting() == 0);
    return new Outcome(
        jvms.first(HOLDER, WritingNode.DONE).orElseThrow().number("writes"),
        kept.stored(),
        kept.bytes(),
        storing,
        replaying,
        hints().expired(),
        written - before,
        fsyncs() - written,
        heap,
        disk);
  }

  /** Reads a counter at least twice, until the phase is over. */
  private Samples rates(ToLongFunction<HintCounters> counter, Predicate<HintCounters> isOver) {
    long end = System.nanoTime() + LIMIT.toNanos();
    var progress = new Progress();
    HintCounters now = hints();
    progress.add(System.nanoTime(), counter.applyAsLong(now));
    do {
      if (System.nanoTime() > end) {
        throw new IllegalStateException("not finished after an hour: " + now);
      }
      jvms.pass(LOOK);
      heap = Math.max(heap, metric("jvm_memory_used_bytes{area=\"heap\"}"));
      now = hints();
      progress.add(System.nanoTime(), counter.applyAsLong(now));
    } while (!isOver.test(now));
    return progress.rates();
  }

  private HintCounters hints() {
    return jvms.during(() -> HintCounters.at(api));
  }

  private double fsyncs() {
    return metric("troupe_disk_forces_total{folder=\"journal\"}");
  }

  private double metric(String line) {
    return jvms.during(() -> api.metric(line));
  }
}
