package dev.troupe.core.live.transport;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * Decides when to probe one peer, and which connections have been through an outage. Time is in
 * ticks, which do not pass while this node is paused.
 *
 * @param <C> a connection
 */
final class Silence<C> {

  /** After a shorter outage, TCP's own retransmission comes soon enough and loses nothing. */
  static final int TICKS_BEFORE_PROBE = 4;

  /** Pekko's default heartbeat interval is two ticks, and a response may just miss the second. */
  private static final int TICKS_BEFORE_PING = 3;

  private final Set<C> stalled = new LinkedHashSet<>();
  private long respondedAt;

  Silence(long now) {
    respondedAt = now;
  }

  boolean needsPing(long now) {
    return now - respondedAt >= TICKS_BEFORE_PING;
  }

  boolean needsProbe(long now) {
    return now - respondedAt >= TICKS_BEFORE_PROBE;
  }

  /** Takes the connections that existed when the probe started. */
  void probeFailed(long startedAt, List<C> connections) {
    if (respondedAt < startedAt) {
      stalled.addAll(connections);
    }
  }

  /** Returns the connections to reset, now that the peer or its kernel has responded. */
  List<C> responded(long now) {
    respondedAt = now;
    var connections = List.copyOf(stalled);
    stalled.clear();
    return connections;
  }
}
