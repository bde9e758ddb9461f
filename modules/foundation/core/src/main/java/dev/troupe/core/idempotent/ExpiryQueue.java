package dev.troupe.core.idempotent;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.function.BiConsumer;

/**
 * Request keys in the order of their execution, each with the timestamp from which its retention
 * window is counted. Timestamps come from wall clocks, which may be wrong in either direction.
 *
 * <p>A timestamp slightly before the newest one is raised to it. One that is more than a window
 * before it starts a new <i>run</i>: either the clock was ahead or it is behind now, and only later
 * timestamps can show which. If the clock returns to the earlier run, the keys in between are
 * stamped with that time and lose nothing of their window. If instead the new run lasts for a whole
 * window, all keys before it are that old and expire.
 *
 * <p>Adding the entries of a queue to an empty one, in order, gives an equal queue. Snapshots rely
 * on that.
 */
final class ExpiryQueue {

  private final Duration window;

  /** No run is empty. Timestamps rise within a run, and fall from one run to the next. */
  private final List<SequencedMap<RequestKey, Instant>> runs = new ArrayList<>();

  ExpiryQueue(Duration window) {
    this.window = window;
  }

  /** Appends the key, or moves it to the end. */
  void add(RequestKey key, Instant at) {
    remove(key);
    int continued = runContinuedBy(at);
    if (continued == runs.size()) {
      runs.add(new LinkedHashMap<>());
    }
    var run = runs.get(continued);
    Instant stamp = stamp(run, at);
    while (runs.size() > continued + 1) {
      runs.remove(continued + 1).keySet().forEach(behind -> run.putLast(behind, stamp));
    }
    run.putLast(key, stamp);
  }

  /** Removes and returns the keys that are more than a window older than the last one. */
  List<RequestKey> expire() {
    var expired = new ArrayList<RequestKey>();
    var run = runs.getLast();
    Instant limit = newest(run).minus(window);
    while (run.firstEntry().getValue().isBefore(limit)) {
      while (runs.size() > 1) {
        expired.addAll(runs.removeFirst().keySet());
      }
      expired.add(run.pollFirstEntry().getKey());
    }
    return expired;
  }

  /** Returns whether the key is absent, or would expire if another were added at this time. */
  boolean isExpiredAt(RequestKey key, Instant at) {
    int holder = runHolding(key);
    if (holder == runs.size()) {
      return true;
    }
    int continued = runContinuedBy(at);
    if (continued == runs.size() || continued < holder) {
      return false;
    }
    var run = runs.get(continued);
    Instant since = holder == continued ? run.get(key) : run.firstEntry().getValue();
    return since.isBefore(stamp(run, at).minus(window));
  }

  /** Returns whether this time starts a new run, or returns to an earlier one. */
  boolean leavesRun(Instant at) {
    return !runs.isEmpty() && runContinuedBy(at) != runs.size() - 1;
  }

  /** Returns the timestamp of the last key. */
  Optional<Instant> now() {
    return runs.isEmpty() ? Optional.empty() : Optional.of(newest(runs.getLast()));
  }

  void remove(RequestKey key) {
    int holder = runHolding(key);
    if (holder == runs.size()) {
      return;
    }
    runs.get(holder).remove(key);
    if (holder < runs.size() - 1) { // The key may have been what kept two runs apart.
      var all = List.copyOf(runs);
      runs.clear();
      all.forEach(run -> run.forEach(this::add));
    } else if (runs.getLast().isEmpty()) {
      runs.removeLast();
    }
  }

  /** Visits all keys in the order of their execution. */
  void forEach(BiConsumer<RequestKey, Instant> action) {
    runs.forEach(run -> run.forEach(action));
  }

  int size() {
    return runs.stream().mapToInt(Map::size).sum();
  }

  /** Returns the index of the run, or the number of runs if there is none. */
  private int runHolding(RequestKey key) {
    int index = 0;
    while (index < runs.size() && !runs.get(index).containsKey(key)) {
      index++;
    }
    return index;
  }

  /** Returns the index of the run, or the number of runs if there is none. */
  private int runContinuedBy(Instant at) {
    int index = 0;
    while (index < runs.size() && at.plus(window).isBefore(newest(runs.get(index)))) {
      index++;
    }
    return index;
  }

  private static Instant stamp(SequencedMap<RequestKey, Instant> run, Instant at) {
    return run.isEmpty() || at.isAfter(newest(run)) ? at : newest(run);
  }

  private static Instant newest(SequencedMap<RequestKey, Instant> run) {
    return run.lastEntry().getValue();
  }
}
