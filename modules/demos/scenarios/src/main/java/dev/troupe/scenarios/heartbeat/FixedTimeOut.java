package dev.troupe.scenarios.heartbeat;

import dev.troupe.core.node.NodeId;
import dev.troupe.membership.health.Health;
import dev.troupe.membership.health.HealthSettings;
import dev.troupe.membership.health.Level;
import dev.troupe.membership.health.Standing;
import dev.troupe.membership.health.Verdict;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A naive failure detector. A peer that is silent for two heartbeat intervals plus the acceptable
 * pause (2 s by default) is failed, and any heartbeat makes it healthy. On a steady network, the
 * real detector only suspects a peer after that time.
 */
final class FixedTimeOut implements Health {

  private record Peer(Level level, long since) {}

  private final HealthSettings settings;
  private final long timeOut;
  private final SortedMap<NodeId, Peer> peers = new TreeMap<>();
  private final SortedMap<NodeId, Long> deadlines = new TreeMap<>();
  private long checkAt;

  FixedTimeOut(HealthSettings settings, List<NodeId> peers, long now) {
    this.settings = settings;
    this.timeOut =
        settings.interval().multipliedBy(2).plus(settings.phi().acceptablePause()).toNanos();
    for (NodeId id : peers) {
      this.peers.put(id, new Peer(Level.UNKNOWN, now));
      deadlines.put(id, now + settings.firstContact().toNanos());
    }
    this.checkAt = now + settings.checkInterval().toNanos();
  }

  @Override
  public long checkAt() {
    return checkAt;
  }

  @Override
  public int patience() {
    return 1;
  }

  @Override
  public Standing standing(NodeId peer, long now) {
    Peer known = peers.get(peer);
    return new Standing(known.level, Duration.ofNanos(now - known.since), 0, 0);
  }

  @Override
  public Level level(NodeId peer) {
    return peers.get(peer).level;
  }

  @Override
  public List<Verdict> beat(NodeId from, boolean reborn, long now) {
    deadlines.put(from, now + timeOut);
    return become(from, Level.HEALTHY, now);
  }

  @Override
  public List<Verdict> check(long now) {
    var verdicts = new ArrayList<Verdict>();
    if (now >= checkAt) {
      checkAt = now + settings.checkInterval().toNanos();
      for (NodeId id : deadlines.keySet()) {
        if (now >= deadlines.get(id)) {
          verdicts.addAll(become(id, Level.FAILED, now));
        }
      }
    }
    return verdicts;
  }

  private List<Verdict> become(NodeId id, Level next, long now) {
    Level before = level(id);
    if (before == next) {
      return List.of();
    }
    peers.put(id, new Peer(next, now));
    return List.of(new Verdict.Changed(id, before, next, 0));
  }

  @Override
  public void round(boolean unheard) {
    // It ignores its own pauses.
  }
}
