package dev.troupe.core.admission;

import java.time.Duration;

/**
 * Tells a burst from an overload. A burst may wait for as long as its timeouts allow. An overload
 * is proven once the queue is full or its answers are almost too late, and still more requests
 * arrive than are answered. For as long as they do, the queue is kept short. Times are monotonic
 * nanoseconds.
 */
final class Overload {
  private static final long PERIOD = Duration.ofSeconds(1).toNanos();
  private static final long MAX_WAIT = Duration.ofSeconds(2).toNanos();
  private static final long QUIET = Duration.ofMillis(250).toNanos();

  private final int minOpen;
  private long periodStart;
  private long lastActive;
  private long sheddingUntil = Long.MIN_VALUE;
  private int arrived;
  private int answered;
  private double answersPerNano;
  private int open;

  /** The longest timeout that was too short in this period. */
  private long endangered;

  /** Only requests with up to this timeout are shed, so that an impatient client harms no other. */
  private long shedUpTo;

  /** The open requests with which the queue became full in this overload. */
  private int fullAt = Integer.MAX_VALUE;

  Overload(int minOpen, long now) {
    this.minOpen = minOpen;
    this.periodStart = now;
  }

  /** Returns whether a request may wait for its turn. If so, {@link #ended} must follow. */
  boolean admit(long timeout, boolean isQueueFull, long now) {
    advance(now);
    // An empty queue alone proves nothing, because one batch may have answered all of a short one.
    if (open == 0 && now - lastActive > QUIET) {
      endangered = 0;
      shedUpTo = 0;
    }
    lastActive = now;
    arrived++;
    if (isQueueFull) {
      endangered = Long.MAX_VALUE;
      fullAt = Math.min(fullAt, open);
      if (open - fullAt >= Math.max(minOpen, fullAt / 8)) {
        return false; // The queue cannot even reject requests as fast as they arrive.
      }
    }

    // A full queue would also reject the requests of those who share it.
    double capacity = Math.min(fullAt / 2.0, answersPerNano * Math.min(MAX_WAIT, timeout / 3));
    if (timeout <= shedUpTo && open >= Math.max(minOpen, capacity)) {
      sheddingUntil = now + QUIET;
      return false;
    }
    open++;
    return true;
  }

  void ended(long timeout, long admittedAt, boolean isAnswered, long now) {
    advance(now);
    if (isAnswered) {
      answered++;
      // The first answers after an outage are late too, but say nothing about the load.
      if (answersPerNano > 0 && now - admittedAt > timeout / 2) {
        endangered = Math.max(endangered, timeout);
      }
    } else {
      lastActive = now; // A queue that has expired in a stall is not quiet.
    }
    open--;
  }

  /** Returns whether new requests with this timeout are being rejected just now. */
  boolean isShedding(long timeout, long now) {
    return timeout <= shedUpTo && now < sheddingUntil;
  }

  int open() {
    return open;
  }

  private void advance(long now) {
    if (now - periodStart >= PERIOD) {
      // A quarter more, because clients that await their answers send about as much as they get.
      if (arrived > 1.25 * answered) {
        shedUpTo = Math.max(shedUpTo, endangered);
      } else if (arrived > 0
          && arrived <= answered) { // Without arrivals, the callers may be stalled.
        shedUpTo = 0;
      }
      fullAt = shedUpTo == 0 ? Integer.MAX_VALUE : fullAt;
      answersPerNano = (double) answered / (now - periodStart);
      periodStart = now;
      arrived = 0;
      answered = 0;
      endangered = 0;
    }
  }
}
