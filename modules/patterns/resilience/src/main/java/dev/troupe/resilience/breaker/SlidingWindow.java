package dev.troupe.resilience.breaker;

import java.util.concurrent.TimeUnit;

/** The outcomes of the last N calls, or of the calls in the last N seconds. */
final class SlidingWindow {

  private final boolean timed;
  // Indexed by slot. A slot is one call or one second.
  private final int[] calls;
  private final int[] failed;
  private final int[] slow;
  private long newest = -1;
  private int allCalls;
  private int allFailed;
  private int allSlow;

  SlidingWindow(boolean timed, int size) {
    this.timed = timed;
    this.calls = new int[size];
    this.failed = new int[size];
    this.slow = new int[size];
  }

  void record(long now, boolean hasFailed, boolean wasSlow) {
    long slot = timed ? Math.max(newest, TimeUnit.NANOSECONDS.toSeconds(now)) : newest + 1;
    for (long old = Math.max(newest + 1, slot - calls.length + 1); old <= slot; old++) {
      evict((int) (old % calls.length));
    }
    newest = slot;
    int index = (int) (slot % calls.length);
    calls[index]++;
    allCalls++;
    if (hasFailed) {
      failed[index]++;
      allFailed++;
    }
    if (wasSlow) {
      slow[index]++;
      allSlow++;
    }
  }

  private void evict(int index) {
    allCalls -= calls[index];
    allFailed -= failed[index];
    allSlow -= slow[index];
    calls[index] = 0;
    failed[index] = 0;
    slow[index] = 0;
  }

  /** Returns whether another fast, successful call would change nothing. */
  boolean isFullOfSuccess() {
    return !timed && allCalls == calls.length && allFailed == 0 && allSlow == 0;
  }

  int calls() {
    return allCalls;
  }

  /** Returns a percentage; 0 if the window is empty. */
  double failureRate() {
    return allCalls == 0 ? 0 : 100.0 * allFailed / allCalls;
  }

  /** Returns a percentage; 0 if the window is empty. */
  double slowCallRate() {
    return allCalls == 0 ? 0 : 100.0 * allSlow / allCalls;
  }
}
