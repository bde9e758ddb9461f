package dev.troupe.benchmarks.detection;

import dev.troupe.membership.health.HealthSettings;
import dev.troupe.membership.phi.PhiSettings;
import dev.troupe.membership.quality.Detector;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/**
 * All detectors at all thresholds, for one heartbeat profile. Other settings are the profile's
 * defaults, for Pekko's detector too.
 */
final class Contestants {

  /** In milliseconds, for a heartbeat interval of 500 ms; scaled for other intervals. */
  private static final int[] TIMEOUTS = {
    1000, 1500, 2000, 2500, 3000, 3500, 4000, 5000, 6000, 8000
  };

  private static final int[] PAUSES = {0, 500, 1000, 2000, 3000, 4000, 6000};

  /** As multiples of the default. */
  private static final double[] FAIL_AFTERS = {0.3, 0.4, 0.6, 0.8, 1, 1.6};

  private static final double[] UNGUARDED_FAIL_AFTERS = {0.4, 0.6, 1};

  private static final double[] OUR_PAUSES = {0, 0.5, 1, 2, 3};

  private static final double[] PHIS = {1, 3};

  private static final Duration NEVER = Duration.ofDays(365);

  private final Profile profile;
  private final HealthSettings shipped;
  private final PhiSettings phi;
  private final List<Contestant> all = new ArrayList<>();

  private Contestants(Profile profile) {
    this.profile = profile;
    this.shipped = profile.health();
    this.phi = shipped.phi();
  }

  static List<Contestant> of(Profile profile) {
    return new Contestants(profile).all();
  }

  private List<Contestant> all() {
    for (double share : FAIL_AFTERS) {
      ours(Family.FAIL_AFTER, text(times(shipped.failAfter(), share)), phi, share);
    }
    for (double share : OUR_PAUSES) {
      Duration pause = times(phi.acceptablePause(), share);
      ours(Family.ACCEPTABLE_PAUSE, text(pause), with(phi.threshold(), pause), 1);
    }
    for (double threshold : PHIS) {
      ours(Family.SUSPECT_PHI, text(threshold), with(threshold, phi.acceptablePause()), 1);
    }
    for (double share : UNGUARDED_FAIL_AFTERS) {
      ours(Family.UNGUARDED, text(times(shipped.failAfter(), share)), phi, share);
    }
    for (int millis : TIMEOUTS) {
      Duration silence = atThisInterval(millis);
      plain(Family.TIMEOUT, text(silence), () -> Detector.timeout(silence));
    }
    for (int millis : PAUSES) {
      var settings = with(phi.threshold(), atThisInterval(millis));
      plain(Family.PEKKO, text(settings.acceptablePause()), () -> Detector.pekko(settings));
    }
    for (double threshold : PHIS) {
      var settings = with(threshold, atThisInterval(3000));
      plain(
          Family.PEKKO_PHI,
          text(threshold) + ", pause " + text(settings.acceptablePause()),
          () -> Detector.pekko(settings));
    }
    return all;
  }

  private void ours(Family family, String threshold, PhiSettings phi, double failAfterFactor) {
    var settings =
        new HealthSettings(
            phi,
            shipped.interval(),
            shipped.recovery(),
            times(shipped.failAfter(), failAfterFactor),
            shipped.firstContact(),
            shipped.checkInterval(),
            family == Family.UNGUARDED ? NEVER : shipped.ownPause(),
            shipped.maxPatience(),
            shipped.mostFailures(),
            shipped.failureWindow());
    Contestant.Maker maker =
        (incarnation, listener) ->
            new HealthMonitor(settings, profile.ids(), incarnation, listener);
    all.add(new Contestant(family, threshold, settings.equals(shipped), maker));
  }

  private void plain(Family family, String threshold, Supplier<Detector> detectors) {
    Contestant.Maker maker =
        (incarnation, listener) -> new DetectorMonitor(detectors, profile, incarnation, listener);
    all.add(new Contestant(family, threshold, false, maker));
  }

  private PhiSettings with(double threshold, Duration pause) {
    return new PhiSettings(
        phi.distribution(),
        threshold,
        phi.window(),
        phi.minDeviation(),
        pause,
        phi.firstEstimate());
  }

  private Duration atThisInterval(int millis) {
    return Duration.ofMillis(millis * shipped.interval().toMillis() / 500);
  }

  private static Duration times(Duration time, double share) {
    return Duration.ofMillis(Math.round(time.toMillis() * share));
  }

  private static String text(Duration time) {
    return text(time.toMillis() / 1000.0) + " s";
  }

  private static String text(double number) {
    return number == Math.rint(number) ? Long.toString((long) number) : Double.toString(number);
  }
}
