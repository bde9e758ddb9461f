package dev.troupe.scenarios.heartbeat.checkers;

import dev.troupe.scenarios.timeline.FaultTimeline;
import dev.troupe.scenarios.timeline.FaultTimeline.Condition;
import dev.troupe.scenarios.timeline.FaultTimeline.Link;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;

/**
 * Computes from the faults what one observer could receive from one peer. A pause of the observer
 * does not count as silence, because the heartbeats are waiting when it resumes.
 */
final class Silence {

  private static final long EVER = -3_600_000_000L;

  /**
   * An interval without changes.
   *
   * @param speaks whether the peer was running and its messages could arrive
   * @param backlog when all earlier messages have certainly arrived; messages are not reordered
   */
  private record Stretch(long from, long to, boolean speaks, Link way, long backlog) {

    long slowest() {
      return way.latency() + way.jitter();
    }
  }

  /** An interval in which the peer has not discovered its observer yet. */
  private record Search(long from, long to) {}

  private final List<Stretch> stretches = new ArrayList<>();
  private final List<Long> losses;

  Silence(FaultTimeline faults, String peer, String observer) {
    var ran = faults.node(peer);
    var hears = faults.node(observer);
    var way = faults.link(peer, observer);
    losses = faults.losses(peer, observer);
    var times = new TreeSet<Long>();
    times.addAll(ran.times());
    times.addAll(hears.times());
    times.addAll(way.times());
    var searches = new ArrayList<Search>();
    for (String node : List.of(peer, observer)) {
      for (long start : faults.returns(node)) {
        var search = new Search(start, found(faults, peer, observer, start));
        searches.add(search);
        times.addAll(List.of(search.from(), search.to()));
      }
    }
    times.add(Long.MAX_VALUE);
    times.remove(Long.MIN_VALUE);
    long from = EVER;
    long backlog = EVER;
    for (long to : times) {
      long begin = from;
      Link now = way.at(from);
      boolean speaks =
          ran.at(from) == Condition.UP
              && hears.at(from) != Condition.DOWN
              && now.open()
              && searches.stream().noneMatch(it -> it.from() <= begin && begin < it.to());
      var stretch = new Stretch(from, to, speaks, now, backlog);
      stretches.add(stretch);
      backlog =
          speaks && stretch.slowest() > 0 ? Math.max(backlog, to + stretch.slowest()) : backlog;
      from = to;
    }
  }

  /**
   * Returns when the peer has discovered its observer after either restarted. That requires the
   * reverse link to be open for long enough.
   */
  private static long found(FaultTimeline faults, String peer, String observer, long start) {
    var back = faults.link(observer, peer);
    var breaks = faults.losses(observer, peer);
    long open = Long.MAX_VALUE;
    for (long edge : back.times()) {
      Long next = back.times().higher(edge);
      long end = next == null ? Long.MAX_VALUE : next;
      Link way = back.at(edge);
      if (end <= start || !way.open()) {
        open = Long.MAX_VALUE;
        continue;
      }
      long begin = Math.max(edge, start);
      open = open == Long.MAX_VALUE || breaks.contains(edge) ? begin : open;
      long found = Math.max(begin, open + way.latency() + way.jitter());
      if (found < end) {
        return found;
      }
    }
    return Long.MAX_VALUE;
  }

  /**
   * Returns an upper bound on how long the observer had received nothing at this time. A peer that
   * runs for one heartbeat interval sends a heartbeat in it. Unless that is lost, it arrives
   * between the link's minimum and maximum latency later.
   */
  long silentAtMost(long time) {
    for (Stretch stretch : stretches.reversed()) {
      if (stretch.speaks() && stretch.from() <= time) {
        long lost = lossAfter(stretch.from());
        long by = Math.min(time, lost);
        long sent = Math.min(stretch.to(), by - stretch.slowest());
        if (stretch.backlog() <= by && sent - DetectorBounds.BEAT >= stretch.from()) {
          return time - (sent - DetectorBounds.BEAT + stretch.way().latency());
        }
      }
    }
    return Long.MAX_VALUE;
  }

  private long lossAfter(long time) {
    return losses.stream().filter(loss -> loss > time).findFirst().orElse(Long.MAX_VALUE);
  }

  /** Returns how long the peer has certainly been silent at this time, or 0. */
  long muteFor(long time) {
    long since = time;
    for (Stretch stretch : stretches.reversed()) {
      if (stretch.from() < time) {
        if (stretch.speaks()) {
          break;
        }
        since = stretch.from();
      }
    }
    return time - since;
  }

  /** Returns whether the peer was running and no message was lost in this interval. */
  boolean isOpen(long from, long to) {
    return stretches.stream().allMatch(it -> it.from() >= to || it.to() <= from || it.speaks())
        && losses.stream().noneMatch(loss -> loss > from && loss <= to);
  }

  /**
   * Returns whether heartbeats were regular in this interval, so that the documented detection
   * times apply: none was delayed much, and any silence was too long for the detector to adapt to
   * it.
   */
  boolean isEven(long from, long to) {
    for (Stretch it : stretches) {
      boolean within = it.from() < to && it.to() > from;
      boolean accident = it.to() - it.from() >= DetectorBounds.SUSPECTED && it.to() <= to;
      if (within && (it.speaks() ? it.slowest() > DetectorBounds.DISTANT : !accident)) {
        return false;
      }
    }
    return true;
  }
}
