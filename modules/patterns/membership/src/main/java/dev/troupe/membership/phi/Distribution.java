package dev.troupe.membership.phi;

import dev.troupe.core.settings.Keys;
import java.util.Locale;
import org.apache.commons.numbers.gamma.Erfc;
import org.apache.commons.numbers.gamma.Erfcx;
import org.apiguardian.api.API;

/** The assumed distribution of the intervals between heartbeats. */
public enum Distribution {

  /**
   * A normal distribution with the observed mean and deviation (Hayashibara et al. 2004, §4;
   * Pekko).
   */
  NORMAL {
    @Override
    double phi(double silence, double mean, double deviation) {
      double z = (silence - mean) / (deviation * Math.sqrt(2));
      // The tail is erfc(z) / 2, which underflows beyond z = 26. Its logarithm does not: erfc(z) =
      // erfcx(z) exp(-z²), and erfcx falls no faster than 1 / z.
      return z < 0
          ? -Math.log1p(-Erfc.value(-z) / 2) / LN_10
          : (z * z - Math.log(Erfcx.value(z) / 2)) / LN_10;
    }
  },

  /** An exponential distribution with the observed mean, as in Cassandra. */
  EXPONENTIAL {
    @Override
    double phi(double silence, double mean, double deviation) {
      return Math.max(0, silence) / mean / LN_10;
    }
  };

  private static final double LN_10 = Math.log(10);

  /**
   * Reads a setting whose value is {@code normal} or {@code exponential}.
   *
   * @throws dev.troupe.core.settings.SettingsException for any other value
   */
  @API(status = API.Status.INTERNAL)
  public static Distribution named(Keys keys, String key) {
    return valueOf(keys.choice(key, "normal", "exponential").toUpperCase(Locale.ROOT));
  }

  /**
   * Returns minus the base-10 logarithm of the probability that a heartbeat arrives later than
   * this. The result is finite, not negative, and does not decrease as the silence grows.
   *
   * @param mean positive, in the unit of {@code silence}
   * @param deviation positive, in the same unit
   */
  abstract double phi(double silence, double mean, double deviation);
}
