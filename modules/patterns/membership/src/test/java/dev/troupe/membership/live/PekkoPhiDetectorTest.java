package dev.troupe.membership.live;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import dev.troupe.core.settings.SettingsException;
import dev.troupe.membership.phi.Distribution;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class PekkoPhiDetectorTest {

  private static final long MILLI = 1_000_000;

  private static final Config PEKKO =
      ConfigFactory.load().getConfig("pekko.cluster.failure-detector");

  private long now;
  private final OwnPauses pauses = new OwnPauses(() -> now);
  private final PekkoPhiDetector detector =
      new PekkoPhiDetector(PekkoPhiDetector.settings(PEKKO), () -> now, pauses);

  private void pass(long millis, boolean beats, boolean asked) {
    pass(millis, beats ? 1 : 0, asked ? 100 : 0);
  }

  /**
   * Advances time while this process is running.
   *
   * @param beats the peer sends a heartbeat each second, and one in this many arrives; 0 for none
   * @param asked the polling interval in milliseconds; 0 for never
   * @return how often the peer was unavailable
   */
  private int pass(long millis, int beats, int asked) {
    int suspected = 0;
    for (long end = now + millis * MILLI; now < end; ) {
      now += 100 * MILLI;
      pauses.tick();
      long passed = now / MILLI;
      if (beats > 0 && passed % (1000L * beats) == 0) {
        detector.heartbeat();
      }
      if (asked > 0 && passed % asked == 0 && !detector.isAvailable()) {
        suspected++;
      }
    }
    return suspected;
  }

  @Test
  void pekkosOwnKeysMeanWhatTheySay() {
    var settings = PekkoPhiDetector.settings(PEKKO);
    assertThat(settings.threshold()).isEqualTo(8);
    assertThat(settings.acceptablePause()).isEqualTo(Duration.ofSeconds(3));
    assertThat(settings.distribution()).isEqualTo(Distribution.NORMAL);
    var other = ConfigFactory.parseString("distribution = exponential").withFallback(PEKKO);
    assertThat(PekkoPhiDetector.settings(other).distribution()).isEqualTo(Distribution.EXPONENTIAL);
  }

  @Test
  void impossibleValuesNameTheirKey() {
    assertThatThrownBy(
            () ->
                PekkoPhiDetector.settings(
                    ConfigFactory.parseString("distribution = uniform").withFallback(PEKKO)))
        .isInstanceOf(SettingsException.class)
        .hasMessageContaining("distribution")
        .hasMessageContaining("exponential");
    assertThatThrownBy(
            () ->
                PekkoPhiDetector.settings(
                    ConfigFactory.parseString("threshold = 0").withFallback(PEKKO)))
        .isInstanceOf(SettingsException.class)
        .hasMessageContaining("threshold");
  }

  @Test
  void peerIsAvailableAndUnmonitoredBeforeItsFirstHeartbeat() {
    assertThat(detector.isMonitoring()).isFalse();
    pass(60_000, false, true);
    assertThat(detector.isAvailable()).isTrue();
    pass(2_000, true, true);
    assertThat(detector.isMonitoring()).isTrue();
  }

  @Test
  void aSilentPeerIsUnavailableAndBackWithItsFirstBeat() {
    pass(60_000, true, true);
    assertThat(detector.isAvailable()).isTrue();
    pass(3_000, false, true);
    assertThat(detector.isAvailable()).as("within the accepted pause").isTrue();
    pass(3_000, false, true);
    assertThat(detector.isAvailable()).isFalse();
    pass(1_000, true, true);
    assertThat(detector.isAvailable()).isTrue();
  }

  /** Pekko asks at unreachable-nodes-reaper-interval. */
  @Test
  void aSilentPeerIsSuspectedHoweverRarelyPekkoAsks() {
    for (int interval : new int[] {1_000, 5_000, 30_000}) {
      assertThat(pass(60_000, 1, interval)).isZero();
      assertThat(pass(60_000, 0, interval)).as("asked each %d ms", interval).isPositive();
    }
  }

  @Test
  void aPeerThatLosesTwoOfThreeBeatsIsSuspectedAndTrustedAgainWhenItBeats() {
    assertThat(pass(600_000, 1, 1_000)).isZero();
    assertThat(pass(600_000, 2, 1_000)).as("half of them arrive").isZero();
    pass(60_000, 3, 1_000);
    assertThat(pass(540_000, 3, 1_000)).as("suspected all the time").isEqualTo(540);
    pass(20_000, 1, 1_000);
    assertThat(pass(60_000, 1, 1_000)).isZero();
  }

  @Test
  void pausesOfThisProcessAccuseNobodyHoweverManyThereAre() {
    pass(60_000, true, true);
    for (int i = 0; i < 100; i++) {
      now += 3_000 * MILLI; // shorter than the accepted one, but two of them are not
      assertThat(detector.isAvailable()).isTrue();
      assertThat(pass(500, 0, 100)).isZero();
      now += 8_000 * MILLI;
      assertThat(pass(500, 0, 100)).isZero();
      detector.heartbeat();
    }
  }

  @Test
  void ownPauseIsNotThePeersSilence() {
    pass(60_000, true, true);
    now += 30_000 * MILLI; // no polls and no heartbeats: this process was paused
    assertThat(detector.isAvailable()).isTrue();
    pass(10_000, false, true);
    assertThat(detector.isAvailable()).as("silent from then on").isFalse();
  }
}
