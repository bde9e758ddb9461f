package dev.troupe.consensus.state;

import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;

/** The changes that wait for a place in a client's window; see {@link QueueClass}. */
final class Backlog<T> {

  /** The maximum number of waiting changes of each class. */
  static final int CAPACITY = 10_000;

  private record Waiting<T>(QueueClass queueClass, T change) {}

  private final TreeMap<Long, Waiting<T>> renewals = new TreeMap<>();
  private final TreeMap<Long, Waiting<T>> others = new TreeMap<>();

  /**
   * Those that the group could not decide yet. They have a capacity of their own, and rejoin the
   * others a few at a time.
   */
  private final TreeMap<Long, Waiting<T>> deferred = new TreeMap<>();

  private final int[] sizes = new int[QueueClass.values().length];
  private boolean lastWasRenewal;

  /**
   * Adds a change, or returns false if its class is full.
   *
   * @param id higher than all earlier ids
   */
  boolean offer(long id, QueueClass queueClass, T change) {
    if (sizes[queueClass.ordinal()] >= CAPACITY) {
      return false;
    }
    sizes[queueClass.ordinal()]++;
    var queue = queueClass == QueueClass.RENEWAL ? renewals : others;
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
    return renewals.isEmpty() && others.isEmpty();
  }

  boolean contains(long id) {
    return renewals.containsKey(id) || others.containsKey(id) || deferred.containsKey(id);
  }

  /** Chooses the change to send next. Renewals and the others take turns, so neither starves. */
  long nextId() {
    lastWasRenewal = others.isEmpty() || !renewals.isEmpty() && !lastWasRenewal;
    return (lastWasRenewal ? renewals : others).firstKey();
  }

  int size() {
    return renewals.size() + others.size();
  }

  /** Returns the id of the oldest change that is not a renewal, if it meets the condition. */
  Optional<Long> oldestIf(Predicate<T> condition) {
    return Optional.ofNullable(others.firstEntry())
        .filter(it -> condition.test(it.getValue().change()))
        .map(Map.Entry::getKey);
  }

  /** Removes a change that this backlog contains. */
  T remove(long id) {
    if (deferred.containsKey(id)) {
      return deferred.remove(id).change();
    }
    Waiting<T> waiting = (renewals.containsKey(id) ? renewals : others).remove(id);
    sizes[waiting.queueClass().ordinal()]--;
    return waiting.change();
  }
}
