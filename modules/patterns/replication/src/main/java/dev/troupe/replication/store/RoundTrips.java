package dev.troupe.replication.store;

import dev.troupe.core.node.NodeId;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Measures how far away each replica is, so that a distant one is not taken for a slow one. As in
 * TCP, one request at a time is timed. The shortest recent round trip counts, since a pause or a
 * queue does not lengthen it. Times are nanoseconds of a monotonic clock. Not thread-safe.
 */
final class RoundTrips {

  private static final int SAMPLES = 8;
  private static final long NONE = -1;

  private static final class Link {
    final Deque<Long> samples = new ArrayDeque<>();
    long shortest;
    long newestRequest = NONE;
    long timedRequest = NONE;
    long sentAt;
  }

  private final SortedMap<NodeId, Link> links = new TreeMap<>();
  private final long limit;

  /** A request that takes longer than the limit counts as lost. */
  RoundTrips(long limit) {
    this.limit = limit;
  }

  void sent(NodeId replica, long request, long now) {
    Link link = links.computeIfAbsent(replica, any -> new Link());
    // A request's second message is not timed: the reply could be that to the first.
    if (request > link.newestRequest) {
      link.newestRequest = request;
      if (link.timedRequest == NONE || now - link.sentAt > limit) {
        link.timedRequest = request;
        link.sentAt = now;
      }
    }
  }

  void replied(NodeId replica, long request, long now) {
    Link link = links.get(replica);
    if (link != null && link.timedRequest == request && now - link.sentAt <= limit) {
      link.timedRequest = NONE;
      link.samples.addLast(now - link.sentAt);
      if (link.samples.size() > SAMPLES) {
        link.samples.removeFirst();
      }
      link.shortest = Collections.min(link.samples);
    }
  }

  /** Returns the time to allow for a reply: twice the round trip, for jitter. Zero if unknown. */
  long allowance(NodeId replica) {
    Link link = links.get(replica);
    return link == null ? 0 : 2 * link.shortest;
  }
}
