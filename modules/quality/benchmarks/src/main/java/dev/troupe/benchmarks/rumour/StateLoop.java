package dev.troupe.benchmarks.rumour;

import dev.troupe.benchmarks.load.GossipCluster;
import dev.troupe.core.node.NodeId;
import dev.troupe.membership.gossip.Effect;
import dev.troupe.membership.gossip.Effect.Send;
import dev.troupe.membership.gossip.GossipState;
import dev.troupe.membership.gossip.Profile;
import dev.troupe.membership.gossip.Signer;
import dev.troupe.membership.gossip.Sizes;
import dev.troupe.membership.gossip.View;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.SplittableRandom;

/** Runs only the protocol states: each is woken when due, and messages have no latency. */
final class StateLoop {

  /** A member's state and its next wakeup. */
  private record Waking(GossipState state, long at, int order) {}

  private final Case run;
  private final SplittableRandom random;
  private final Map<NodeId, GossipState> states = new HashMap<>(); // never iterated
  private final PriorityQueue<Waking> wakings =
      new PriorityQueue<>(Comparator.comparingLong(Waking::at).thenComparingInt(Waking::order));
  private long messages;
  private long bytes;
  private int knowing;

  private StateLoop(Case run, View known, long seed) {
    this.run = run;
    this.random = new SplittableRandom(seed);
    var settings = run.settings();
    for (int i = 1; i <= run.nodes(); i++) {
      NodeId id = GossipCluster.node(i);
      var state =
          new GossipState(id, settings, Signer.NONE, 1, Profile.BLANK, known, 0, random.split());
      states.put(id, state);
      wakings.add(new Waking(state, state.wakeAt(), i));
    }
  }

  /**
   * Spreads a change from the first node.
   *
   * @param known all members, in incarnation 1
   */
  static Spread spread(Case run, View known, long seed) {
    return new StateLoop(run, known, seed).spread();
  }

  private Spread spread() {
    long start = Case.QUIET.toNanos();
    while (wakings.peek().at() < start) {
      wake();
    }
    messages = 0;
    bytes = 0;
    enact(states.get(GossipCluster.node(1)).describe(Case.news(), start), start);
    long now = start;
    while (knowing < run.nodes()) {
      now = wake();
    }
    return Spread.of(run, now - start, messages, bytes);
  }

  private long wake() {
    Waking next = wakings.poll();
    enact(next.state().wakeup(next.at(), random), next.at());
    wakings.add(new Waking(next.state(), next.state().wakeAt(), next.order()));
    return next.at();
  }

  private void enact(List<Effect> effects, long now) {
    Deque<Effect> due = new ArrayDeque<>(effects);
    while (!due.isEmpty()) {
      switch (due.poll()) {
        case Send(var to, var message) -> {
          messages++;
          bytes += Sizes.of(message);
          if (random.nextDouble() >= run.loss()) {
            due.addAll(states.get(to).receive(message, now));
          }
        }
        case Effect.Tell(var entry) -> knowing += Case.isNews(entry) ? 1 : 0;
        case Effect.Report report -> {}
        case Effect.Depart depart -> {}
      }
    }
  }
}
