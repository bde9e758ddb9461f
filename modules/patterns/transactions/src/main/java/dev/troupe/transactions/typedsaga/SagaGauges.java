package dev.troupe.transactions.typedsaga;

import dev.troupe.core.extension.FailureReporter;
import dev.troupe.transactions.saga.ShardSurvey;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Adds up the gauges of a definition's shards on this node. Thread-safe. */
final class SagaGauges {
  private final FailureReporter failures;
  private final Map<Integer, Long> deadLettersByShard = new TreeMap<>();
  private final Map<Integer, Long> storedStrandedByShard = new TreeMap<>();
  private final Map<Integer, List<ShardSurvey.Version>> versionsByShard = new TreeMap<>();

  SagaGauges(FailureReporter failures) {
    this.failures = failures;
  }

  synchronized void versions(int shard, List<ShardSurvey.Version> counts, long storedStranded) {
    if (storedStrandedByShard.getOrDefault(shard, 0L) != storedStranded) {
      storedStrandedByShard.put(shard, storedStranded);
      measureDeadLetters();
    }
    var before = ShardSurvey.Version.sum(versionsByShard.values());
    versionsByShard.put(shard, counts);
    var after = ShardSurvey.Version.sum(versionsByShard.values());
    for (var it : before) {
      if (after.stream().noneMatch(kept -> kept.version() == it.version())) {
        measure(new ShardSurvey.Version(it.version(), 0, 0, false));
      }
    }
    after.stream().filter(it -> !before.contains(it)).forEach(this::measure);
  }

  private void measure(ShardSurvey.Version it) {
    failures
        .monitoring()
        .measure(
            "saga-version",
            "definition",
            failures.name(),
            "version",
            it.version(),
            "unfinished",
            it.unfinished(),
            "stranded",
            it.stranded());
  }

  synchronized void deadLetters(int shard, long count) {
    deadLettersByShard.put(shard, count);
    measureDeadLetters();
  }

  private void measureDeadLetters() {
    failures.deadLetters(
        Stream.concat(deadLettersByShard.values().stream(), storedStrandedByShard.values().stream())
            .reduce(0L, Long::sum));
  }
}
