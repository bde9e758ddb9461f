package dev.troupe.membership.health;

import dev.troupe.core.node.NodeId;
import dev.troupe.membership.phi.LostBeats;
import dev.troupe.membership.phi.PhiAccrual;
import java.time.Duration;

/** The heartbeat history of one peer. It proposes levels, and {@link HealthState} decides. */
final class PeerHealth {

  private static final long NEVER = Long.MIN_VALUE;

  private final NodeId peer;
  private final HealthSettings settings;
  private PhiAccrual phi;
  private LostBeats lost;
  private Level level = Level.UNKNOWN;
  private long since;
  private long contactBy;
  private long countedAt = NEVER;
  private long overdueAt;
  private int misses;
  private long silentSince = NEVER;
  private long failedAt;
  private boolean spared;

  PeerHealth(NodeId peer, HealthSettings settings, long now) {
    this.peer = peer;
    this.settings = settings;
    this.since = now;
    reset();
    this.contactBy = now + settings.firstContact().toNanos();
  }

  private void reset() {
    phi = new PhiAccrual(settings.phi());
    lost = new LostBeats(settings.interval(), settings.phi().acceptablePause());
  }

  NodeId peer() {
    return peer;
  }

  Level level() {
    return level;
  }

  /** Returns whether the last evaluation found the peer silent. */
  boolean isSilent() {
    return silentSince != NEVER;
  }

  boolean isFailedSince(long time) {
    return level == Level.FAILED && failedAt > time;
  }

  double phi(long now) {
    return phi.phi(now);
  }

  Standing standing(long now) {
    return new Standing(level, Duration.ofNanos(now - since), phi(now), misses);
  }

  void becomes(Level next, long now) {
    level = next;
    since = now;
    failedAt = now;
    spared = false;
  }

  /** Marks the peer as spared, and returns whether this is the first time in this suspicion. */
  boolean spare() {
    boolean first = !spared;
    spared = true;
    return first;
  }

  /**
   * Processes a heartbeat and returns the proposed level.
   *
   * @param reborn whether it is the first of a new incarnation, whose intervals are not known yet
   */
  Level beat(boolean reborn, int multiplier, long now) {
    boolean late = isSilentFor(multiplier, now);
    if (reborn) {
      reset();
    }
    lost.heartbeat(now, late);
    if (!reborn && countedAt != NEVER && now - countedAt < settings.interval().toNanos() / 4) {
      return level; // delayed heartbeats arrive in a burst, which counts as one
    }
    phi.heartbeat(now);
    countedAt = now;
    overdueAt = now + settings.interval().toNanos() * 3 / 2;
    misses = Math.max(0, (late ? settings.recovery() : misses) - 1);
    return switch (level) {
      case UNKNOWN, HEALTHY -> Level.HEALTHY;
      case SUSPECT, FAILED -> misses == 0 && !lost.suspects(now) ? Level.HEALTHY : level;
    };
  }

  /** Returns the level that the current silence implies. Only a suspect can become failed. */
  Level evaluate(int multiplier, long now) {
    countMisses(now);
    if (!isSilentFor(multiplier, now)) {
      silentSince = NEVER;
      // An unhealthy node may be losing the heartbeats itself.
      if (level == Level.HEALTHY && multiplier == 1 && lost.suspects(now)) {
        misses = settings.recovery();
        return Level.SUSPECT;
      }
      return level;
    }
    if (!isSilent()) {
      silentSince = now;
    }
    misses = settings.recovery();
    return switch (level) {
      case UNKNOWN, HEALTHY -> Level.SUSPECT;
      case SUSPECT ->
          now - silentSince < settings.failAfter().toNanos() * multiplier
              ? Level.SUSPECT
              : Level.FAILED;
      case FAILED -> Level.FAILED;
    };
  }

  /** Recovery needs consecutive heartbeats, so a miss resets it for a peer that is not healthy. */
  private void countMisses(long now) {
    while (countedAt != NEVER && now >= overdueAt) {
      misses =
          level == Level.HEALTHY ? Math.min(misses + 1, settings.recovery()) : settings.recovery();
      overdueAt += settings.interval().toNanos();
    }
  }

  private boolean isSilentFor(int multiplier, long now) {
    long once = settings.phi().acceptablePause().plus(settings.interval()).toNanos();
    return countedAt == NEVER
        ? now >= contactBy
        : phi.suspects(now - (multiplier - 1) * once); // phi cannot be scaled, so shift the time
  }

  /** Discounts a local pause of this length. */
  void forgive(long nanos) {
    phi.forgive(nanos);
    lost.forgive(nanos);
    contactBy += nanos;
    overdueAt += nanos;
    failedAt += nanos;
    silentSince = isSilent() ? silentSince + nanos : NEVER;
  }
}
