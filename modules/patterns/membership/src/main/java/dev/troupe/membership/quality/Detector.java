package dev.troupe.membership.quality;

import dev.troupe.membership.phi.PhiAccrual;
import dev.troupe.membership.phi.PhiSettings;
import java.time.Duration;
import org.apache.pekko.remote.FailureDetector;
import org.apache.pekko.remote.PhiAccrualFailureDetector;
import scala.Option;
import scala.concurrent.duration.FiniteDuration;

/**
 * A failure detector for one peer. Times are nanoseconds of one clock. Once a detector suspects the
 * peer, it must keep suspecting it until the next heartbeat.
 */
public interface Detector {

  void heartbeat(long now);

  boolean suspects(long now);

  /** Returns Troupe's phi accrual detector. */
  static Detector phi(PhiSettings settings) {
    var phi = new PhiAccrual(settings);
    return new Detector() {
      @Override
      public void heartbeat(long now) {
        phi.heartbeat(now);
      }

      @Override
      public boolean suspects(long now) {
        return phi.suspects(now);
      }
    };
  }

  /** Returns a detector with a fixed timeout. */
  static Detector timeout(Duration silence) {
    return new Detector() {
      private long newest = Long.MIN_VALUE;

      @Override
      public void heartbeat(long now) {
        newest = now;
      }

      @Override
      public boolean suspects(long now) {
        return newest != Long.MIN_VALUE && now - newest >= silence.toNanos();
      }
    };
  }

  /** Returns Pekko's phi accrual detector with the same settings. Its resolution is 1 ms. */
  static Detector pekko(PhiSettings settings) {
    return new PekkosOwn(settings);
  }

  /** Runs Pekko's detector on a clock that shows the time of the last call. */
  final class PekkosOwn implements Detector {
    private final PhiAccrualFailureDetector detector;
    private long millis;

    private PekkosOwn(PhiSettings settings) {
      detector =
          new PhiAccrualFailureDetector(
              settings.threshold(),
              settings.window(),
              finite(settings.minDeviation()),
              finite(settings.acceptablePause()),
              finite(settings.firstEstimate()),
              Option.empty(),
              new FailureDetector.Clock() {
                @Override
                public Object apply() {
                  return millis;
                }

                @Override
                public long apply$mcJ$sp() {
                  return millis;
                }
              });
    }

    private static FiniteDuration finite(Duration time) {
      return FiniteDuration.fromNanos(time.toNanos());
    }

    @Override
    public void heartbeat(long now) {
      millis = now / 1_000_000;
      detector.heartbeat();
    }

    @Override
    public boolean suspects(long now) {
      millis = now / 1_000_000;
      return !detector.isAvailable();
    }
  }
}
