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
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.SplittableRandom;
import java.util.function.Function;

/** Runs only the protocol states: each is woken when due, and a message takes a millisecond. */
final class StateLoop {

  private static final long LATENCY = 1_000_000;

  private record Event(long at, long order, Runnable action) {}

  private final Case run;
  private final SplittableRandom random;
  private final Map<NodeId, GossipState> states = new HashMap<>(); // never iterated
  private final PriorityQueue<Event> events =
      new PriorityQueue<>(Comparator.comparingLong(Event::at).thenComparingLong(Event::order));
  private long now;
  private long order;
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
      sleep(state);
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
    schedule(
        start,
        () -> {
          messages = 0;
          bytes = 0;
          call(states.get(GossipCluster.node(1)), first -> first.describe(Case.news(), now));
        });
    while (knowing < run.nodes()) {
      Event next = events.remove();
      now = next.at();
      next.action().run();
    }
    return Spread.of(run, now - start, messages, bytes);
  }

  private void schedule(long at, Runnable action) {
    events.add(new Event(at, order++, action));
  }

  /** A wakeup that a message has moved meanwhile finds nothing due. */
  private void sleep(GossipState state) {
    schedule(state.wakeAt(), () -> call(state, it -> it.wakeup(now, random)));
  }

  private void call(GossipState state, Function<GossipState, List<Effect>> step) {
    long wakeAt = state.wakeAt();
    step.apply(state).forEach(this::enact);
    if (state.wakeAt() != wakeAt) {
      sleep(state);
    }
  }

  private void enact(Effect effect) {
    if (effect instanceof Send(var to, var message)) {
      messages++;
      bytes += Sizes.of(message);
      if (random.nextDouble() >= run.loss()) {
        schedule(now + LATENCY, () -> call(states.get(to), it -> it.receive(message, now)));
      }
    } else if (effect instanceof Effect.Tell(var entry) && Case.isNews(entry)) {
      knowing++;
    }
  }
}
