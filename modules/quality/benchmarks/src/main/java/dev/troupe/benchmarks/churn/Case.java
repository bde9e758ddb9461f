package dev.troupe.benchmarks.churn;

import dev.troupe.benchmarks.load.GossipCluster;
import dev.troupe.benchmarks.results.Results;
import dev.troupe.core.node.NodeId;
import dev.troupe.membership.gossip.GossipSettings;
import dev.troupe.membership.gossip.View;
import dev.troupe.simulation.kernel.Loop;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;

/**
 * A rolling restart. One batch after another stops, stays down, and restarts knowing only its
 * contacts.
 *
 * @param batch the number of nodes per batch
 * @param batches the number of batches
 * @param loss the fraction of messages that are lost
 */
record Case(Way way, int nodes, int batch, int batches, End end, double loss) {

  /** How long a batch is down. */
  static final Duration AWAY = Duration.ofSeconds(10);

  /** The time from the restart of one batch until the next one stops. */
  static final Duration PAUSE = Duration.ofSeconds(10);

  /** The gossip variant. */
  enum Way {
    PATTERN("the pattern", ""),
    NO_BUDGET("without budget", "budget = 1000000000"),
    WHOLE_VIEWS("twin: whole views", "budget = 1000000000, max-message-bytes = 200000");

    final String title;
    private final String overrides;

    Way(String title, String overrides) {
      this.title = title;
      this.overrides = overrides;
    }
  }

  /** How nodes stop. */
  enum End {
    LEAVE,
    CRASH
  }

  /** Returns the default settings, with contacts from different batches. */
  GossipSettings settings() {
    var contacts =
        IntStream.range(0, 5).mapToObj(i -> GossipCluster.node(1 + i * nodes / 5).name()).toList();
    return GossipCluster.settings("contacts = %s, %s".formatted(contacts, way.overrides));
  }

  /**
   * Returns the nodes of a batch, numbered from 0. Batches go by age, so each includes the leader.
   */
  List<NodeId> batch(int number) {
    return IntStream.range(number * batch, (number + 1) * batch)
        .mapToObj(i -> GossipCluster.node(1 + i % nodes))
        .toList();
  }

  /**
   * Returns the initial, converged view. All nodes start in the first millisecond, which is their
   * incarnation.
   */
  View known() {
    return GossipCluster.view(nodes, Loop.EPOCH_MILLIS);
  }

  @Override
  public String toString() {
    return Results.format(
        "%s, %s, %.0f %%, %d batches of %d of %d",
        way.title, end.name().toLowerCase(Locale.ROOT), 100 * loss, batches, batch, nodes);
  }
}
