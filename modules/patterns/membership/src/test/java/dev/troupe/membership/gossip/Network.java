package dev.troupe.membership.gossip;

import dev.troupe.core.node.NodeId;
import dev.troupe.membership.gossip.Effect.Report;
import dev.troupe.membership.gossip.Effect.Send;
import dev.troupe.membership.gossip.Gossip.PeerMessage;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.SortedMap;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.function.Predicate;

/** Member states that exchange messages instantly and in order, on one clock. */
final class Network {

  final SplittableRandom random;
  final SortedMap<NodeId, GossipState> states = new TreeMap<>();
  final List<Report> reports = new ArrayList<>();
  Consumer<Send> sent = send -> {};
  BiFunction<NodeId, KeyRing, Signer> signers = (id, keys) -> Signer.of(keys, id, this::wall);
  Predicate<Send> delivered = send -> true;
  BiConsumer<NodeId, Effect> observer = (member, effect) -> {};
  IntFunction<NodeId> names = Entries::node;
  long now;

  Network(long seed) {
    random = new SplittableRandom(seed);
  }

  GossipState add(int number, GossipSettings settings, View known) {
    return start(number, settings, known, 1);
  }

  GossipState start(int number, GossipSettings settings, View known, long incarnation) {
    NodeId id = names.apply(number);
    var state =
        new GossipState(
            id,
            settings,
            signers.apply(id, settings.keys()),
            incarnation,
            Profile.BLANK,
            known,
            now,
            random.split());
    states.put(id, state);
    return state;
  }

  /** The wall clock, which all members share. */
  Instant wall() {
    return Rings.EPOCH.plusNanos(now);
  }

  void enact(List<Effect> effects) {
    Deque<Effect> due = new ArrayDeque<>(effects);
    while (!due.isEmpty()) {
      switch (due.poll()) {
        case Send send -> {
          sent.accept(send);
          GossipState to = states.get(send.to());
          if (to != null && delivered.test(send)) {
            due.addAll(observed(to, to.receive(send.message(), now)));
          }
        }
        case Report report -> reports.add(report);
        default -> {}
      }
    }
  }

  private List<Effect> observed(GossipState member, List<Effect> effects) {
    effects.forEach(it -> observer.accept(member.me().origin(), it));
    return effects;
  }

  void say(int to, PeerMessage message) {
    enact(List.of(new Send(Entries.node(to), message)));
  }

  /** Advances time, waking each member when it is due. */
  void run(Duration time) {
    long end = now + time.toNanos();
    while (true) {
      GossipState first = null;
      for (GossipState state : states.values()) {
        first = first == null || state.wakeAt() < first.wakeAt() ? state : first;
      }
      if (first == null || first.wakeAt() > end) {
        now = end;
        return;
      }
      now = Math.max(now, first.wakeAt());
      enact(observed(first, first.wakeup(now, random)));
    }
  }

  long reported(String what) {
    return reports.stream().filter(report -> report.what().equals(what)).count();
  }
}
