package dev.troupe.simulation.kernel;

import java.util.Arrays;
import java.util.function.Predicate;

/**
 * A priority queue of alarms, ordered by time and then by insertion. It is a 4-ary heap whose keys
 * are in separate arrays, so comparisons do not dereference the alarms.
 */
final class Alarms {

  private static final int CHILDREN = 4;
  private static final int FEW = 64;

  private long[] times = new long[FEW];
  private long[] numbers = new long[FEW];
  private Alarm[] alarms = new Alarm[FEW];
  private int size;
  private int cancelled;
  private long set;

  int size() {
    return size;
  }

  boolean isEmpty() {
    return size == 0;
  }

  /** Returns the time of the next alarm. The queue must not be empty. */
  long nextTime() {
    return times[0];
  }

  Alarm add(long nanos, Task task) {
    if (size == times.length) {
      ensureCapacity();
    }
    Alarm alarm = new Alarm(this, task);
    up(size++, nanos, set++, alarm);
    return alarm;
  }

  /** Removes the next alarm. The queue must not be empty. */
  Alarm removeNext() {
    Alarm next = alarms[0];
    if (!next.isSet()) {
      cancelled--;
    }
    size--;
    long time = times[size];
    long number = numbers[size];
    Alarm last = alarms[size];
    alarms[size] = null;
    if (size > 0) {
      down(0, time, number, last);
    }
    return next;
  }

  /** Takes the task of the host's first alarm that is due by this time, or returns {@code null}. */
  Task takeDue(Predicate<Task> wanted, long until) {
    int first = -1;
    for (int i = 0; i < size; i++) {
      if (times[i] <= until
          && alarms[i].matches(wanted)
          && (first < 0 || before(times[i], numbers[i], first))) {
        first = i;
      }
    }
    if (first < 0) {
      return null;
    }
    cancelled++;
    return alarms[first].take();
  }

  /** Replaces the matching tasks, whose alarms keep their times and their order. */
  void replaceAll(Predicate<Task> wanted, Task other) {
    for (int i = 0; i < size; i++) {
      alarms[i].replaceIf(wanted, other);
    }
  }

  void oneIsCancelled() {
    cancelled++;
  }

  /** Most timeouts are cancelled long before they are due, and must not accumulate. */
  private void ensureCapacity() {
    if (cancelled > size / 2) {
      sweep();
    } else {
      int longer = 2 * times.length;
      times = Arrays.copyOf(times, longer);
      numbers = Arrays.copyOf(numbers, longer);
      alarms = Arrays.copyOf(alarms, longer);
    }
  }

  private void sweep() {
    int kept = 0;
    for (int i = 0; i < size; i++) {
      if (alarms[i].isSet()) {
        times[kept] = times[i];
        numbers[kept] = numbers[i];
        alarms[kept++] = alarms[i];
      }
    }
    Arrays.fill(alarms, kept, size, null);
    size = kept;
    cancelled = 0;
    for (int i = (size - 2) / CHILDREN; i >= 0 && size > 1; i--) {
      down(i, times[i], numbers[i], alarms[i]);
    }
  }

  private void up(int from, long time, long number, Alarm alarm) {
    int at = from;
    while (at > 0) {
      int parent = (at - 1) / CHILDREN;
      if (!before(time, number, parent)) {
        break;
      }
      move(parent, at);
      at = parent;
    }
    put(at, time, number, alarm);
  }

  private void down(int from, long time, long number, Alarm alarm) {
    int at = from;
    while (CHILDREN * at + 1 < size) {
      int child = firstChildOf(at);
      if (before(time, number, child)) {
        break;
      }
      move(child, at);
      at = child;
    }
    put(at, time, number, alarm);
  }

  private int firstChildOf(int parent) {
    int first = CHILDREN * parent + 1;
    int best = first;
    int end = Math.min(size, first + CHILDREN);
    for (int child = first + 1; child < end; child++) {
      if (before(times[child], numbers[child], best)) {
        best = child;
      }
    }
    return best;
  }

  private boolean before(long time, long number, int other) {
    return time != times[other] ? time < times[other] : number < numbers[other];
  }

  private void move(int from, int to) {
    put(to, times[from], numbers[from], alarms[from]);
  }

  private void put(int at, long time, long number, Alarm alarm) {
    times[at] = time;
    numbers[at] = number;
    alarms[at] = alarm;
  }
}
