package dev.troupe.scenarios.diagrams;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import dev.troupe.core.GeneratedPages;
import dev.troupe.membership.heartbeat.HeartbeatSettings;
import dev.troupe.membership.phi.PhiAccrual;
import java.io.IOException;
import java.time.Duration;
import java.util.Locale;
import java.util.Random;
import java.util.function.LongToDoubleFunction;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** Regenerates the manual's plot of phi over a silence, with the default heartbeat profile. */
class PhiCurveTest {

  private static final HeartbeatSettings SETTINGS =
      HeartbeatSettings.from(
          ConfigFactory.parseString("troupe.heartbeat.nodes = [n1, n2]")
              .withFallback(ConfigFactory.load()));
  private static final double THRESHOLD = SETTINGS.health().phi().threshold();
  private static final long STEP_MILLIS = 100;
  private static final long MAX_MILLIS = 5000;
  private static final int MAX_PHI = 12;

  @Test
  void pageShowsThatTheDetectorWaitsLongerOnAJitteryNetwork() throws IOException {
    var calm = phiBySilence(Duration.ofMillis(10));
    var jittery = phiBySilence(Duration.ofSeconds(2));
    assertThat(secondsToThreshold(jittery)).isGreaterThan(secondsToThreshold(calm));

    String plot =
        String.format(
            Locale.ROOT,
            """

            Phi as the detector computes it with the default heartbeat profile, cut off at %d. On a network that delays each
            heartbeat by up to 10 ms (left curve), it passes the threshold of %.0f after %.1f s. On one with delays of up to 2 s (right
            curve), the same detector waits %.1f s.

            ```mermaid
            ---
            config:
              xyChart: { height: 320 }
              themeVariables: { xyChart: { plotColorPalette: "#2b7bba, #e07b00, #999999" } }
            ---
            xychart-beta
              x-axis "seconds since the last heartbeat" 0 --> %d
              y-axis "phi" 0 --> %d
              line [%s]
              line [%s]
              line [%.0f, %.0f]
            ```

            """,
            MAX_PHI,
            THRESHOLD,
            secondsToThreshold(calm),
            secondsToThreshold(jittery),
            MAX_MILLIS / 1000,
            MAX_PHI,
            points(calm),
            points(jittery),
            THRESHOLD,
            THRESHOLD);
    GeneratedPages.assertShows("phi-accrual-failure-detector", PhiCurveTest.class, plot);
  }

  /** Fills a detector's window, and returns its phi by the milliseconds since the last arrival. */
  private static LongToDoubleFunction phiBySilence(Duration maxDelay) {
    var random = new Random(1);
    var detector = new PhiAccrual(SETTINGS.health().phi());
    LongStream.rangeClosed(0, SETTINGS.health().phi().window())
        .map(beat -> beat * SETTINGS.interval().toNanos())
        .map(sent -> sent + (long) (random.nextDouble() * maxDelay.toNanos()))
        .sorted()
        .forEachOrdered(detector::heartbeat);
    long last = detector.newest().orElseThrow();
    return millis -> detector.phi(last + Duration.ofMillis(millis).toNanos());
  }

  private static LongStream silences() {
    return LongStream.rangeClosed(0, MAX_MILLIS / STEP_MILLIS).map(step -> step * STEP_MILLIS);
  }

  private static double secondsToThreshold(LongToDoubleFunction phi) {
    return silences().filter(it -> phi.applyAsDouble(it) >= THRESHOLD).findFirst().orElseThrow()
        / 1e3;
  }

  private static String points(LongToDoubleFunction phi) {
    return silences()
        .mapToDouble(phi)
        .mapToObj(it -> String.format(Locale.ROOT, "%.1f", Math.clamp(it, 0, MAX_PHI)))
        .collect(joining(", "));
  }
}
