package dev.troupe.membership.health;

import dev.troupe.core.node.NodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.apiguardian.api.API;

/** The health levels of all peers of one node. It has no clock of its own. */
@API(status = API.Status.INTERNAL)
public final class HealthState implements Health {

  private final HealthSettings settings;
  private final SortedMap<NodeId, PeerHealth> peers = new TreeMap<>();
  private final LocalHealth local;
  private long checkAt;

  /** Creates a state in which all peers are unknown. */
  public HealthState(HealthSettings settings, List<NodeId> peers, long now) {
    this.settings = settings;
    peers.forEach(peer -> this.peers.put(peer, new PeerHealth(peer, settings, now)));
    this.local = new LocalHealth(settings, now);
    this.checkAt = now + settings.checkInterval().toNanos();
  }

  @Override
  public long checkAt() {
    return checkAt;
  }

  @Override
  public int patience() {
    return local.timeoutMultiplier();
  }

  @Override
  public Standing standing(NodeId peer, long now) {
    return peer(peer).standing(now);
  }

  @Override
  public Level level(NodeId peer) {
    return peer(peer).level();
  }

  /**
   * Detects whether this node was paused just before {@code now}. If so, that time is not counted
   * against the peers, and none is evaluated until the next check.
   */
  private List<Verdict> look(long now) {
    long slept = local.look(now);
    if (slept == 0) {
      return List.of();
    }
    peers.values().forEach(peer -> peer.forgive(slept));
    local.checked(slept);
    checkAt = now + settings.checkInterval().toNanos(); // process queued heartbeats first
    return List.of(new Verdict.Slept(Duration.ofNanos(slept)));
  }

  @Override
  public List<Verdict> beat(NodeId from, boolean reborn, long now) {
    var verdicts = new ArrayList<>(look(now));
    PeerHealth peer = peer(from);
    double phi = peer.phi(now);
    move(peer, peer.beat(reborn, patience(), now), phi, now, verdicts);
    return verdicts;
  }

  @Override
  public List<Verdict> check(long now) {
    var verdicts = new ArrayList<>(look(now));
    if (now < checkAt) {
      return verdicts;
    }
    local.checked(now - checkAt);
    checkAt = now + settings.checkInterval().toNanos();
    for (PeerHealth peer : peers.values()) {
      Level next = peer.evaluate(patience(), now);
      if (next == Level.FAILED) {
        fail(peer, now, verdicts);
      } else {
        move(peer, next, peer.phi(now), now, verdicts);
      }
    }
    return verdicts;
  }

  @Override
  public void round(boolean unheard) {
    local.round(unheard);
  }

  private PeerHealth peer(NodeId id) {
    PeerHealth known = peers.get(id);
    if (known == null) {
      throw new IllegalArgumentException(
          id + " is not monitored; the monitored peers are " + peers.keySet());
    }
    return known;
  }

  private void fail(PeerHealth peer, long now, List<Verdict> verdicts) {
    var outage = Outage.of(peers.values(), now - settings.failureWindow().toNanos());
    if (peer.level() == Level.FAILED || !outage.isCascade(maxFailures())) {
      move(peer, Level.FAILED, peer.phi(now), now, verdicts);
    } else if (peer.spare()) {
      verdicts.add(new Verdict.Spared(peer.peer(), outage.vanished(), outage.of()));
    }
  }

  private int maxFailures() {
    return Math.max(1, (int) (settings.mostFailures() * peers.size()));
  }

  private static void move(
      PeerHealth peer, Level next, double phi, long now, List<Verdict> verdicts) {
    Level before = peer.level();
    if (next != before) {
      peer.becomes(next, now);
      verdicts.add(new Verdict.Changed(peer.peer(), before, next, phi));
    }
  }
}
