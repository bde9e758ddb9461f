package dev.troupe.membership.live;

import com.typesafe.config.Config;
import dev.troupe.core.node.MonotonicClock;
import dev.troupe.core.settings.Keys;
import dev.troupe.membership.phi.Distribution;
import dev.troupe.membership.phi.LostBeats;
import dev.troupe.membership.phi.PhiAccrual;
import dev.troupe.membership.phi.PhiSettings;
import java.time.Duration;
import org.apache.pekko.event.EventStream;
import org.apache.pekko.remote.FailureDetector;

/**
 * A phi accrual failure detector for Pekko Cluster, configured as {@code
 * pekko.cluster.failure-detector.implementation-class}. It reads Pekko's own keys, so existing
 * settings keep their meaning, plus {@code distribution} (default {@code normal}).
 *
 * <p>Unlike Pekko's detector, it does not count pauses of this process as the peer's silence. It
 * also suspects a peer that loses more than half of its heartbeats for a long time, however short
 * each gap is.
 *
 * <p>Pekko creates one instance per peer. Thread-safe.
 */
public final class PekkoPhiDetector implements FailureDetector {

  private final PhiAccrual phi;
  private final LostBeats lost;
  private final MonotonicClock clock;
  private final OwnPauses pauses;
  private boolean monitoring;
  private long forgiven;

  /**
   * Called by Pekko.
   *
   * @param config {@code pekko.cluster.failure-detector}
   * @throws dev.troupe.core.settings.SettingsException if a value is invalid; it names the key
   */
  public PekkoPhiDetector(Config config, EventStream events) {
    this(settings(config), System::nanoTime, OwnPauses.ofThisProcess());
  }

  PekkoPhiDetector(PhiSettings settings, MonotonicClock clock, OwnPauses pauses) {
    this.phi = new PhiAccrual(settings);
    this.lost = new LostBeats(settings.firstEstimate(), settings.acceptablePause());
    this.clock = clock;
    this.pauses = pauses;
  }

  /** Maps Pekko's keys to {@link PhiSettings}. */
  static PhiSettings settings(Config config) {
    var keys = new Keys(config);
    Duration millisecond = Duration.ofMillis(1);
    return new PhiSettings(
        config.hasPath("distribution")
            ? Distribution.named(keys, "distribution")
            : Distribution.NORMAL,
        keys.number("threshold", 0.1, 1000),
        keys.integer("max-sample-size", 10, 100_000),
        keys.duration("min-std-deviation", millisecond),
        keys.duration("acceptable-heartbeat-pause", Duration.ZERO),
        keys.duration("heartbeat-interval", millisecond));
  }

  @Override
  public synchronized boolean isAvailable() {
    long now = now();
    return !phi.suspects(now) && !lost.suspects(now);
  }

  @Override
  public synchronized boolean isMonitoring() {
    return monitoring;
  }

  @Override
  public synchronized void heartbeat() {
    long now = now();
    lost.heartbeat(now, phi.suspects(now));
    phi.heartbeat(now);
    monitoring = true;
  }

  private long now() {
    long now = clock.nanos();
    long paused = pauses.total(now);
    phi.forgive(paused - forgiven);
    lost.forgive(paused - forgiven);
    forgiven = paused;
    return now;
  }
}
