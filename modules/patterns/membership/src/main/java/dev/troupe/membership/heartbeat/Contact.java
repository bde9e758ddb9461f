package dev.troupe.membership.heartbeat;

import dev.troupe.core.node.NodeId;
import dev.troupe.membership.health.Standing;
import dev.troupe.membership.heartbeat.Heartbeat.Beat;
import dev.troupe.membership.heartbeat.Heartbeat.Echo;
import dev.troupe.membership.heartbeat.Heartbeat.PeerView;
import java.time.Duration;
import java.util.Optional;

/** The latest heartbeat and the round-trip times of one peer. */
final class Contact {

  private final NodeId peer;
  private final RoundTrips roundTrips = new RoundTrips();
  private Optional<Beat> newest = Optional.empty();
  private long heardAt;
  private long echoed;

  Contact(NodeId peer) {
    this.peer = peer;
  }

  /** Returns the peer's incarnation, or 0 before its first heartbeat. */
  long incarnation() {
    return newest.map(Beat::incarnation).orElse(0L);
  }

  /** Returns whether the heartbeat is from an earlier incarnation of the peer. */
  boolean isOfThePast(Beat beat) {
    return beat.incarnation() < incarnation();
  }

  boolean isReborn(Beat beat) {
    return newest.isPresent() && beat.incarnation() > incarnation();
  }

  /** Returns whether the heartbeat is a duplicate or arrived out of order. */
  boolean isKnown(Beat beat) {
    return beat.incarnation() == incarnation()
        && newest.map(known -> beat.sequence() <= known.sequence()).orElse(false);
  }

  void hear(Beat beat, long now) {
    newest = Optional.of(beat);
    heardAt = now;
  }

  /** Records the echo of one of our heartbeats, with its round-trip time. */
  void echo(long sequence, long roundTrip) {
    if (sequence > echoed) {
      echoed = sequence;
      roundTrips.add(roundTrip);
    }
  }

  /** Returns the sequence number of our latest echoed heartbeat, or 0 if there is none. */
  long echoed() {
    return echoed;
  }

  /** Returns the echo to include in our next heartbeat. */
  Optional<Echo> toEcho(long now) {
    return newest.map(
        beat -> new Echo(beat.incarnation(), beat.sequence(), Duration.ofNanos(now - heardAt)));
  }

  PeerView view(Standing standing) {
    return new PeerView(
        peer,
        standing,
        incarnation(),
        roundTrips.median(),
        newest.map(Beat::metadata),
        newest.map(Beat::slept).orElse(Duration.ZERO));
  }
}
