package dev.troupe.scenarios.clustering;

import dev.troupe.harness.recording.Recording;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;

/**
 * Metrics of the movement of sharded counters.
 *
 * @param additions the acknowledged increments
 * @param moved how often a counter started again
 * @param silence the longest time without a reply from one counter, in microseconds
 */
record Moves(long additions, long moved, long silence) {

  static Moves of(Recording run) {
    Set<String> lives = new TreeSet<>();
    Map<String, Long> answered = new TreeMap<>();
    long additions = 0;
    long silence = 0;
    for (var event : run.later()) {
      String counter = event.text("of");
      switch (event.what()) {
        case "signed" -> lives.add(counter + "/" + event.node() + "/" + event.number("since"));
        case "counted" -> {
          additions++;
          Long before = answered.put(counter, event.atMicros());
          silence = Math.max(silence, before == null ? 0 : event.atMicros() - before);
        }
        default -> {}
      }
    }
    return new Moves(additions, lives.size() - answered.size(), silence);
  }

  Map<String, Number> figures() {
    var figures = new LinkedHashMap<String, Number>();
    figures.put("counted", additions);
    figures.put("moved", moved);
    figures.put("longest-silence-ms", TimeUnit.MICROSECONDS.toMillis(silence));
    return figures;
  }
}
