package dev.troupe.benchmarks.store;

import dev.troupe.benchmarks.load.Api;
import dev.troupe.benchmarks.load.Jvms;
import dev.troupe.core.trace.TraceEvent;
import dev.troupe.harness.cluster.NodeSpec;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicReference;

/**
 * Two replicas of each key: one is killed, values are written to the other, and the first is
 * restarted.
 */
final class HintsRun {

  /**
   * The results of a run.
   *
   * @param writing the time until all writes, and so their hints, were on disk
   * @param replaying the time from the first acknowledged hint to the last
   * @param forces the journal fsyncs of the node that holds the hints, while writing
   * @param replayForces the same, while replaying
   * @param heap that node's peak sampled heap use
   * @param disk the size of its files after the last write
   */
  record Outcome(
      long writes,
      long hints,
      long bytes,
      Duration writing,
      Duration replaying,
      long expired,
      double forces,
      double replayForces,
      double heap,
      long disk) {}

  private static final String KEEPER = "node-1";
  private static final String TARGET = "node-2";
  private static final Duration LIMIT = Duration.ofHours(1);
  private static final Duration LOOK = Duration.ofMillis(250);

  private final Jvms jvms;
  private final Api api;
  private final AtomicReference<TraceEvent> begun = new AtomicReference<>();
  private final AtomicReference<TraceEvent> done = new AtomicReference<>();
  private double heap;

  private HintsRun(Jvms jvms) {
    this.jvms = jvms;
    this.api = jvms.api(KEEPER);
    jvms.world()
        .onTrace(
            event -> {
              switch (event.what()) {
                case WritingNode.BEGUN -> begun.compareAndSet(null, event);
                case WritingNode.DONE -> done.compareAndSet(null, event);
                default -> {}
              }
            });
  }

  /**
   * @param bytesPerSecond the replay limit; empty for the default
   * @param jvmFlags the nodes' JVM flags
   */
  static Outcome run(
      Path folder, int writes, Optional<Integer> bytesPerSecond, List<String> jvmFlags) {
    var nodes =
        List.of(
            new NodeSpec(KEEPER, List.of("store", "writer")),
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
    double before = forces();
    jvms.world().crash(TARGET);
    while (done.get() == null) {
      look();
    }
    double written = forces();
    HintCounters kept = hints();
    long disk = jvms.bytesOnDisk(KEEPER);
    var writing = Duration.ofNanos((done.get().atMicros() - begun.get().atMicros()) * 1_000);
    jvms.world().restart(TARGET);
    Duration replaying = replaying(kept);
    return new Outcome(
        done.get().number("writes"),
        kept.stored(),
        kept.bytes(),
        writing,
        replaying,
        hints().expired(),
        written - before,
        forces() - written,
        heap,
        disk);
  }

  private Duration replaying(HintCounters kept) {
    while (hints().replayed() == 0) {
      look();
    }
    long begin = System.nanoTime();
    long first = hints().replayed();
    long end = System.nanoTime() + LIMIT.toNanos();
    HintCounters now = hints();
    while (now.waiting() > 0) {
      if (System.nanoTime() > end) {
        throw new IllegalStateException("hints still wait after an hour: " + now);
      }
      look();
      now = hints();
    }
    long took = System.nanoTime() - begin;
    // Extrapolate, because the hints replayed before the first sample were not timed.
    return Duration.ofNanos((long) (took * (double) kept.stored() / (kept.stored() - first)));
  }

  private void look() {
    jvms.pass(LOOK);
    heap = Math.max(heap, figure("jvm_memory_used_bytes{area=\"heap\"}"));
  }

  private HintCounters hints() {
    return jvms.during(() -> HintCounters.at(api));
  }

  private double forces() {
    return figure("troupe_disk_forces_total{folder=\"journal\"}");
  }

  private double figure(String line) {
    return jvms.during(
        () -> {
          try {
            return api.figure(line);
          } catch (IOException | InterruptedException e) {
            throw new IllegalStateException("cannot read the node's metrics", e);
          }
        });
  }
}
