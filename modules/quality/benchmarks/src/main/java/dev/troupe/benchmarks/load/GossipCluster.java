package dev.troupe.benchmarks.load;

import com.typesafe.config.ConfigFactory;
import dev.troupe.core.node.NodeId;
import dev.troupe.membership.gossip.Entry;
import dev.troupe.membership.gossip.GossipSettings;
import dev.troupe.membership.gossip.Profile;
import dev.troupe.membership.gossip.Status;
import dev.troupe.membership.gossip.View;
import dev.troupe.simulation.Check;
import dev.troupe.simulation.Simulation;
import dev.troupe.simulation.SimulationBuilder;
import dev.troupe.simulation.network.LinkSettings;
import dev.troupe.simulation.network.Messages;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** The start of the gossip benchmarks: simulated members that already know each other. */
public final class GossipCluster {
  /** Generous, so that a busy machine is not mistaken for a blocked step. */
  public static final Duration OVERLOADED = Duration.ofMinutes(10);

  private GossipCluster() {}

  public static NodeId node(int number) {
    return new NodeId("n" + number);
  }

  /** Returns the default settings, with these overrides inside {@code troupe.gossip}. */
  public static GossipSettings settings(String overrides) {
    var own = ConfigFactory.parseString(overrides).atPath("troupe.gossip");
    return GossipSettings.from(own.withFallback(ConfigFactory.load()));
  }

  /** Returns the converged view of members that are all in this incarnation. */
  public static View view(int nodes, long incarnation) {
    List<Entry> entries = new ArrayList<>(nodes);
    for (int i = 1; i <= nodes; i++) {
      entries.add(new Entry(node(i), incarnation, 1, Status.UP, i, Profile.BLANK, List.of()));
    }
    return View.of(entries);
  }

  /** Prepares a simulation that loses this fraction of the messages. */
  public static SimulationBuilder simulation(long seed, double loss) {
    return Simulation.seeded(seed)
        .withoutCheck(Check.CHILDREN_WATCHED) // any exception fails the run
        .messages(Messages.COPIED)
        .links(LinkSettings.LOCAL_NETWORK.withLoss(loss))
        .blockedAfter(OVERLOADED);
  }
}
