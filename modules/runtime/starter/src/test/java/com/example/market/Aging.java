package com.example.market;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;

import java.util.Map;
import java.util.TreeMap;
import java.util.stream.LongStream;

/** Compares heap and disk after a period of traffic that fills all caches, and after two more. */
record Aging(Run run) {
  static final int PADDING_BYTES = 3600;
  private static final int ROUNDS = 200;
  private static final int HEAP_SAMPLES = 10;

  void compare() {
    if (run.parts.contains(run.orders)) {
      // A participant's partitions start on first use, and one period has too few restocks for all.
      LongStream.generate(run.traffic::nextId)
          .filter(Orders::isRestock)
          .limit(80)
          .forEach(id -> run.traffic.send(run.orders, id));
    }
    age();
    long bytes = bytes();
    var objects = objects();
    age();
    age(); // The sagas' snapshots vary the disk's use by 200 kB, which would dominate one period.
    long laterBytes = bytes();

    objects()
        .forEach(
            (type, count) -> {
              int growth = count - objects.getOrDefault(type, 0);
              if (growth >= ROUNDS / 2) {
                run.broken(
                    Promise.NO_GROWTH_WITH_AGE,
                    "the heap",
                    "%d more of %s after %d requests".formatted(growth, type, 2 * ROUNDS));
              }
            });
    // Each round leaves about 1 kB of entries and ids, and five paddings as garbage.
    long perRound = (laterBytes - bytes) / (2 * ROUNDS);
    if (perRound >= PADDING_BYTES / 2) {
      run.broken(
          Promise.NO_GROWTH_WITH_AGE, "the disk", "%d bytes more per request".formatted(perRound));
    }
  }

  private void age() {
    run.traffic.pause();
    for (int i = 0; i < ROUNDS; i++) {
      run.traffic.round();
      run.sim.runFor(ofMillis(300));
    }
    run.sim.runFor(ofSeconds(30));
    run.operator.admin(it -> it.maintenance().compact());
    run.sim.runFor(ofSeconds(10));
  }

  /**
   * Returns the mean of one sample per second. Leaders and schedules write without any traffic, so
   * the journal's memtables fill and are flushed every few seconds. A leak is in every sample.
   */
  private Map<String, Integer> objects() {
    var systems = run.instances.values().stream().map(Instance::system).toList();
    Map<String, Integer> counts = new TreeMap<>();
    for (int i = 0; i < HEAP_SAMPLES; i++) {
      HeapHistogram.of(systems).forEach((type, count) -> counts.merge(type, count, Integer::sum));
      run.sim.runFor(ofSeconds(1));
    }
    counts.replaceAll((_, sum) -> sum / HEAP_SAMPLES);
    return counts;
  }

  /** Returns the mean of the voters, whose snapshots are staggered. */
  private long bytes() {
    return Run.VOTERS.stream().mapToLong(it -> run.sim.node(it).disk().usedBytes()).sum()
        / Run.VOTERS.size();
  }
}
