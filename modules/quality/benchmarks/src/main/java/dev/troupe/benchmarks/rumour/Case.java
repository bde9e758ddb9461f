package dev.troupe.benchmarks.rumour;

import dev.troupe.benchmarks.load.GossipCluster;
import dev.troupe.benchmarks.results.Results;
import dev.troupe.membership.gossip.Entry;
import dev.troupe.membership.gossip.GossipSettings;
import dev.troupe.membership.gossip.Profile;
import dev.troupe.membership.gossip.View;
import java.time.Duration;

/**
 * One member changes its entry, and the change must reach all others.
 *
 * @param loss the fraction of messages that are lost
 */
record Case(int nodes, int fanOut, double loss) {

  /** How long the members gossip before the change. */
  static final Duration QUIET = Duration.ofSeconds(2);

  /** Returns the default settings without probes, which carry no rumours. */
  GossipSettings settings() {
    return GossipCluster.settings("probe-interval = 1h, fan-out = " + fanOut);
  }

  /** Returns the initial, converged view. */
  View known(long incarnation) {
    return GossipCluster.view(nodes, incarnation);
  }

  static Profile news() {
    return Profile.BLANK.withLoad(50);
  }

  static boolean isNews(Entry entry) {
    return entry.origin().equals(GossipCluster.node(1)) && entry.profile().load() == 50;
  }

  @Override
  public String toString() {
    return Results.format("%,d nodes, fan-out %d, loss %.0f %%", nodes, fanOut, 100 * loss);
  }
}
