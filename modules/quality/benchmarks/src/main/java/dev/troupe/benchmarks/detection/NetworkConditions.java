package dev.troupe.benchmarks.detection;

import dev.troupe.simulation.network.LinkSettings;
import java.util.List;
import java.util.random.RandomGenerator;

/**
 * The network conditions: a healthy local network with these exceptions. Each link preserves
 * message order, like TCP.
 *
 * @param loss the fraction of messages that is lost at all times
 */
record NetworkConditions(double loss, List<Ramp> ramps, List<Burst> bursts) {

  static final NetworkConditions CALM = new NetworkConditions(0, List.of(), List.of());

  /** The affected links. */
  sealed interface Reach {

    boolean covers(int from, int to);

    record Link(int from, int to) implements Reach {
      @Override
      public boolean covers(int source, int target) {
        return source == from && target == to;
      }
    }

    /** All links to and from one node. */
    record Node(int node) implements Reach {
      @Override
      public boolean covers(int from, int to) {
        return from == node || to == node;
      }
    }

    record All() implements Reach {
      @Override
      public boolean covers(int from, int to) {
        return true;
      }
    }
  }

  /**
   * Latency rises linearly to a peak in the middle and falls again. Each message takes 0.5 to 1.5
   * times that latency.
   */
  record Ramp(Span span, Reach reach, long peak) {

    private double height(long at) {
      double share = (double) (at - span.from()) / span.length();
      return peak * (1 - Math.abs(2 * share - 1));
    }
  }

  /** An interval in which this fraction of the messages is lost. */
  record Burst(Span span, Reach reach, double loss) {}

  boolean loses(int from, int to, long at, RandomGenerator random) {
    double draw = random.nextDouble();
    double worst = loss;
    for (Burst burst : bursts) {
      if (burst.span().contains(at) && burst.reach().covers(from, to)) {
        worst = Math.max(worst, burst.loss());
      }
    }
    return draw < worst;
  }

  /** Returns the latency of a message sent at this time. */
  long latency(int from, int to, long at, RandomGenerator random) {
    double latency = LinkSettings.LOCAL_NETWORK.latency().nanos(random);
    double jitter = 0.5 + random.nextDouble();
    for (Ramp ramp : ramps) {
      if (ramp.span().contains(at) && ramp.reach().covers(from, to)) {
        latency += jitter * ramp.height(at);
      }
    }
    return (long) latency;
  }
}
