package dev.troupe.replication.hints;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;

/** Batches hints for the disk. Hints that arrive during one write go into the next. */
final class HintBatcher {

  private static final int MAX_BATCH = 100;

  private final Deque<Target.Keep> waiting = new ArrayDeque<>();
  private final List<Target.Keep> writing = new ArrayList<>();
  private long bytes;

  void add(Target.Keep keep) {
    waiting.add(keep);
    bytes += keep.hint().bytes();
  }

  boolean isWaiting() {
    return !waiting.isEmpty();
  }

  boolean isWriting() {
    return !writing.isEmpty();
  }

  /** Returns the size of all hints that are not persisted yet. */
  long bytes() {
    return bytes;
  }

  /** Starts the next write, and returns its hints, oldest first. */
  List<Hint> next(long maxBytes) {
    long taken = 0;
    while (!waiting.isEmpty() && writing.size() < MAX_BATCH && taken < maxBytes) {
      Target.Keep keep = waiting.removeFirst();
      writing.add(keep);
      taken += keep.hint().bytes();
    }
    return writing.stream().map(Target.Keep::hint).toList();
  }

  /** Completes the current write, runs its callbacks, and returns its hints. */
  List<Hint> written() {
    var hints = writing.stream().map(Target.Keep::hint).toList();
    writing.forEach(keep -> keep.kept().run());
    hints.forEach(hint -> bytes -= hint.bytes());
    writing.clear();
    return hints;
  }
}
