package dev.troupe.simulation.disk;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/** An ordered list of changes, each volatile until an fsync that covers it has completed. */
final class Changes<C> {

  private record Force(long covers, long endsAt) {}

  private record Made<C>(C change, long at) {}

  private final Deque<Made<C>> unsafe = new ArrayDeque<>();
  private final Deque<Force> forces = new ArrayDeque<>();
  private long settled;

  void add(C change, long at) {
    unsafe.add(new Made<>(change, at));
  }

  /** Starts an fsync of all changes so far, which completes at the given time. */
  void force(long endsAt) {
    if (!unsafe.isEmpty()) {
      forces.add(new Force(settled + unsafe.size(), endsAt));
    }
  }

  /**
   * Handles a failed fsync: replaces each change that no earlier fsync covers by what is left of
   * it.
   */
  void forceFailed(UnaryOperator<C> left) {
    long covered = forces.isEmpty() ? settled : forces.getLast().covers();
    List<Made<C>> all = List.copyOf(unsafe);
    unsafe.clear();
    for (Made<C> made : all) {
      boolean isCovered = settled + unsafe.size() < covered;
      unsafe.add(isCovered ? made : new Made<>(left.apply(made.change()), made.at()));
    }
  }

  /** Removes the changes that are durable by now, and passes them on in order. */
  void settle(long now, Consumer<C> safe) {
    while (!forces.isEmpty() && forces.peek().endsAt() <= now) {
      Force ended = forces.remove();
      while (settled < ended.covers()) {
        safe.accept(unsafe.remove().change());
        settled++;
      }
    }
  }

  /**
   * Returns the changes that may not be durable yet. Changes stamped after {@code now} are left
   * out: their step was still waiting for an fsync, so they never happened.
   */
  List<C> unsafe(long now) {
    List<Made<C>> made = new ArrayList<>(unsafe);
    while (!made.isEmpty() && made.getLast().at() > now) {
      made.removeLast();
    }
    return made.stream().map(Made::change).toList();
  }
}
