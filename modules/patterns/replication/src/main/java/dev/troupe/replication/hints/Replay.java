package dev.troupe.replication.hints;

import java.time.Instant;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The state of one page's replay. It sends the hints in order, within the limits on rate and on
 * hints in flight, resends unacknowledged ones, and skips expired ones. A hint is <i>settled</i>
 * once it is acknowledged or skipped. Times are nanoseconds of a monotonic clock. Not thread-safe.
 */
final class Replay {

  /** A hint to send, with its request id. */
  record Send(long request, Hint hint) {}

  private final List<Hint> hints;
  private final HintsSettings settings;
  private final ReplayRateLimiter rateLimiter;
  private final BitSet settled = new BitSet();
  private final SortedMap<Long, Integer> sent = new TreeMap<>();
  private final List<String> expired = new ArrayList<>();
  private int next;
  private int transferred;

  /** The current limit on hints in flight. Not {@link HintsSettings#window}, their maximum age. */
  private int window;

  private long lastReplyAt;
  private long requests;

  /**
   * @param rateLimiter shared by all pages of the target
   * @param firstRequest higher than all request ids of earlier pages
   */
  Replay(
      List<Hint> hints, HintsSettings settings, ReplayRateLimiter rateLimiter, long firstRequest) {
    this.hints = hints;
    this.settings = settings;
    this.rateLimiter = rateLimiter;
    this.requests = firstRequest;
    this.window = 1; // One hint probes the target; the first acknowledgement opens the window.
  }

  /** Returns the hints that may be sent now. */
  List<Send> send(long now, Instant wall) {
    var sends = new ArrayList<Send>();
    while (next < hints.size() && inFlight() < window && rateLimiter.allows(now)) {
      Hint hint = hints.get(next);
      if (isExpired(hint, wall)) {
        drop(next);
      } else if (!settled.get(next)) {
        if (inFlight() == 0) {
          lastReplyAt = now;
        }
        sent.put(requests, next);
        sends.add(new Send(requests++, hint));
        rateLimiter.used(hint.bytes(), now);
      }
      next++;
    }
    return sends;
  }

  /** Skips expired hints while the target is unavailable. */
  void expire(Instant wall) {
    for (int i = 0; i < hints.size(); i++) {
      if (isExpired(hints.get(i), wall)) {
        drop(i);
      }
    }
  }

  private boolean isExpired(Hint hint, Instant wall) {
    return Hint.isExpired(hint.at(), wall, settings.window());
  }

  private void drop(int index) {
    if (!settled.get(index)) {
      settled.set(index);
      expired.add(hints.get(index).key());
    }
  }

  /** Settles the hint with this request id. Ignores duplicates and ids of other pages. */
  void acknowledged(long request, long now) {
    Integer index = sent.remove(request);
    if (index != null && !settled.get(index)) {
      settled.set(index);
      window = settings.outstanding();
      lastReplyAt = now;
    }
  }

  /** Settles a hint like {@link #acknowledged}, although its target has not received it. */
  void transferred(long request, long now) {
    int before = settled();
    acknowledged(request, now);
    transferred += settled() - before;
  }

  /** Returns how many of the {@link #replayed} hints did not go to their target. */
  int transferred() {
    return transferred;
  }

  /** Returns whether hints are in flight and the acknowledgement timeout has passed. */
  boolean hasTimedOut(long now) {
    return inFlight() > 0 && now - lastReplyAt > settings.timeout().toNanos();
  }

  /** Treats the hints in flight as lost, and restarts with the oldest of them alone. */
  void restart() {
    window = 1;
    next = settled.nextClearBit(0);
  }

  /** Every hint before {@code next} is either settled or in flight. */
  private int inFlight() {
    return next - settled.get(0, next).cardinality();
  }

  List<Hint> hints() {
    return hints;
  }

  boolean isDone() {
    return settled.cardinality() == hints.size();
  }

  int settled() {
    return settled.cardinality();
  }

  int replayed() {
    return settled.cardinality() - expired.size();
  }

  /** Returns the keys of the expired hints. */
  List<String> expired() {
    return List.copyOf(expired);
  }

  /** Returns the first unused request id. */
  long nextRequest() {
    return requests;
  }
}
