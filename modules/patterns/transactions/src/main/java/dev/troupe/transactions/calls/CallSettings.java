package dev.troupe.transactions.calls;

import com.typesafe.config.Config;
import dev.troupe.core.runner.CallLimit;
import dev.troupe.core.settings.Keys;
import java.time.Duration;
import java.util.OptionalInt;
import org.apiguardian.api.API;

/** The defaults for the calls of a step or a service; see {@code troupe.saga} in the settings. */
@API(status = API.Status.INTERNAL)
public record CallSettings(Duration timeout, CallLimit limit) {
  private static final String CONCURRENCY = "troupe.saga.concurrency";
  private static final CallLimit AUTO = new CallLimit(64, 1_000, Duration.ofSeconds(10));

  public static CallSettings from(Config config) {
    var keys = new Keys(config);
    return new CallSettings(
        keys.duration("troupe.saga.call-timeout", Duration.ofMillis(1)),
        keys.text(CONCURRENCY).equals("auto")
            ? AUTO
            : CallLimit.strict(keys.integer(CONCURRENCY, 1, 1_000_000)));
  }

  /** Returns the defaults of a node that makes the calls of this many. A strict limit stays. */
  CallSettings forNodes(int nodes) {
    var total =
        new CallLimit(nodes * AUTO.permits(), nodes * AUTO.maxStragglers(), AUTO.stragglerAfter());
    return limit.equals(AUTO) ? new CallSettings(timeout, total) : this;
  }

  CallLimit limit(OptionalInt chosen) {
    return chosen.isPresent() ? CallLimit.strict(chosen.getAsInt()) : limit;
  }
}
