package dev.troupe.transactions.saga;

import java.time.Instant;
import java.util.Map;
import java.util.TreeMap;

/**
 * Tells a participant that is working through a backlog from one that has lost a request. A retry
 * would only lengthen the backlog.
 */
final class ParticipantQueues {
  private record Reply(long sequence, Instant at) {}

  private final Map<String, Reply> latest = new TreeMap<>();

  void replied(Request request, Instant now) {
    latest.put(request.participant(), new Reply(request.key().sequence(), now));
  }

  /**
   * Returns whether the last reply came after this time, for an earlier request. Those are finite,
   * so a lost request still times out.
   */
  boolean isQueued(Request request, Instant since) {
    Reply reply = latest.get(request.participant());
    return reply != null
        && reply.sequence() < request.key().sequence()
        && reply.at().isAfter(since);
  }
}
