package dev.troupe.consensus.state;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;

/** The changes that wait for a place in a client's window; see {@link QueueClass}. */
final class Backlog<T> {

  /** The maximum number of waiting changes of each class. */
  static final int CAPACITY = 10_000;

  private static final int MIN_OVERTAKEN = 64;

  private record Waiting<T>(QueueClass queueClass, T change) {}

  private final TreeMap<Long, Waiting<T>> renewals = new TreeMap<>();
  private final TreeMap<Long, Waiting<T>> overtaking = new TreeMap<>();
  private final TreeMap<Long, Waiting<T>> others = new TreeMap<>();
  private final List<TreeMap<Long, Waiting<T>>> lanes = List.of(others, renewals, overtaking);

  /**
   * Those that the group could not decide yet. They have a capacity of their own, and rejoin the
   * others a few at a time.
   */
  private final TreeMap<Long, Waiting<T>> deferred = new TreeMap<>();

  private final int[] sizes = new int[QueueClass.values().length];
  private int turn;

  /**
   * Adds a change, or returns false if its class is full.
   *
   * @param id higher than all earlier ids
   * @param overtakes see {@link StateClient.Overtaking}
   */
  boolean offer(long id, QueueClass queueClass, boolean overtakes, T change) {
    if (sizes[queueClass.ordinal()] >= CAPACITY) {
      return false;
    }
    sizes[queueClass.ordinal()]++;
    // Behind only a few others, it gains more from sharing their batch.
    var lane = overtakes && others.size() >= MIN_OVERTAKEN ? overtaking : others;
    var queue = queueClass == QueueClass.RENEWAL ? renewals : lane;
    queue.put(id, new Waiting<>(queueClass, change));
    return true;
  }

  /** Like {@link #offer}, for a change that is no renewal, and waits for {@link #resume}. */
  boolean defer(long id, QueueClass queueClass, T change) {
    boolean hasSpace = deferred.size() < CAPACITY;
    if (hasSpace) {
      deferred.put(id, new Waiting<>(queueClass, change));
    }
    return hasSpace;
  }

  /** Lets the oldest deferred changes be sent, and returns whether any remain. */
  boolean resume(int count) {
    for (int i = 0; i < count && !deferred.isEmpty(); i++) {
      var oldest = deferred.pollFirstEntry();
      others.put(oldest.getKey(), oldest.getValue());
      sizes[oldest.getValue().queueClass().ordinal()]++;
    }
    return !deferred.isEmpty();
  }

  /** Returns whether no change is ready to be sent. */
  boolean isEmpty() {
    return size() == 0;
  }

  boolean contains(long id) {
    return renewals.containsKey(id)
        || overtaking.containsKey(id)
        || others.containsKey(id)
        || deferred.containsKey(id);
  }

  /**
   * Chooses the change to send next. The lanes take turns, so none starves.
   *
   * @param mustWait applies only to the changes that overtake none
   */
  Optional<Long> nextId(Predicate<T> mustWait) {
    for (int i = 0; i < lanes.size(); i++) {
      turn = (turn + 1) % lanes.size();
      var oldest = lanes.get(turn).firstEntry();
      if (oldest != null
          && !(others.containsKey(oldest.getKey()) && mustWait.test(oldest.getValue().change()))) {
        return Optional.of(oldest.getKey());
      }
    }
    return Optional.empty();
  }

  int size() {
    return renewals.size() + overtaking.size() + others.size();
  }

  /**
   * Returns the id of the oldest change in the lane of the last {@link #nextId}, if it meets the
   * condition.
   */
  Optional<Long> oldestIf(Predicate<T> condition) {
    return Optional.ofNullable(lanes.get(turn).firstEntry())
        .filter(it -> condition.test(it.getValue().change()))
        .map(Map.Entry::getKey);
  }

  /** Removes a change that this backlog contains. */
  T remove(long id) {
    if (deferred.containsKey(id)) {
      return deferred.remove(id).change();
    }
    var lane = overtaking.containsKey(id) ? overtaking : others;
    Waiting<T> waiting = (renewals.containsKey(id) ? renewals : lane).remove(id);
    sizes[waiting.queueClass().ordinal()]--;
    return waiting.change();
  }
}
