package dev.troupe.simulation.fault;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.apiguardian.api.API;

/** What happens to the bytes that one node sends to another. */
@API(status = API.Status.INTERNAL)
public sealed interface LinkRule {

  /** Returns the details of the trace event {@code link}, as alternating names and values. */
  default Object[] details(String to) {
    String name = getClass().getSimpleName().toLowerCase(Locale.ROOT);
    var details = new ArrayList<Object>(List.of("to", to, "rule", name));
    if (this instanceof Slow(var latency, var jitter)) {
      details.addAll(List.of("latency-ms", latency.toMillis(), "jitter-ms", jitter.toMillis()));
    }
    return details.toArray();
  }

  /** Bytes pass at once. */
  record Pass() implements LinkRule {}

  /** Bytes are held and arrive in order after healing, as with TCP during a short partition. */
  record Stall() implements LinkRule {}

  /** Bytes are discarded. Healing resets the connection, because its framing is broken. */
  record Drop() implements LinkRule {}

  /** Open connections are reset and new ones are refused. */
  record Refuse() implements LinkRule {}

  /** Bytes arrive in order, each after {@code latency} plus up to {@code jitter}. */
  record Slow(Duration latency, Duration jitter) implements LinkRule {
    public Slow {
      if (latency.isNegative() || jitter.isNegative()) {
        throw new IllegalArgumentException(
            "A slow link needs latency and jitter of 0 or more, not " + latency + " and " + jitter);
      }
    }
  }

  /** Open connections are reset once; then bytes pass. */
  record Reset() implements LinkRule {}
}
