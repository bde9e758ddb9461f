package dev.troupe.membership.gossip;

import dev.troupe.core.node.NodeId;
import dev.troupe.membership.gossip.Gossip.Plain;
import dev.troupe.membership.gossip.Gossip.Probe;
import dev.troupe.membership.gossip.Gossip.ProbeFor;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.LongSupplier;
import java.util.random.RandomGenerator;

/**
 * Probes the members in turn, and asks proxies if one does not reply (SWIM §3.1). It cycles through
 * the view from a random position. It thus probes each member within as many intervals as there are
 * members (§4.3), and each member is probed by some node about once per interval.
 */
final class Prober {

  /**
   * @param proxied whether proxies were asked
   */
  private record Pending(
      NodeId target, long incarnation, long number, long sentAt, boolean proxied) {}

  private final NodeId self;
  private final GossipSettings settings;
  private Optional<Pending> pending = Optional.empty();
  private long number;
  private int next;
  private long dueAt;

  Prober(NodeId self, GossipSettings settings, long now, RandomGenerator random) {
    this.self = self;
    this.settings = settings;
    this.next = random.nextInt(1 << 30);
    this.dueAt = now + random.nextLong(settings.probeInterval().toNanos());
  }

  /** Returns when the next step is due. */
  long dueAt() {
    return dueAt;
  }

  /** Returns whether this reply matches the pending probe. */
  boolean awaits(NodeId target, long answered) {
    return pending
        .filter(probe -> probe.target().equals(target) && probe.number() == answered)
        .isPresent();
  }

  /** Records the reply to a probe. */
  void alive(NodeId target, long answered) {
    if (awaits(target, answered)) {
      pending = Optional.empty();
    }
  }

  /**
   * Runs the step that is due.
   *
   * @param secret whether probe numbers must be unpredictable, so that replies cannot be obtained
   *     in advance
   * @param send sends a message to a member
   * @return an accusation, if a probe has failed
   */
  Optional<Accusation> step(
      long now, RandomGenerator random, View view, boolean secret, BiConsumer<NodeId, Plain> send) {
    if (now - dueAt > settings.probeTimeout().toNanos()) {
      pending = Optional.empty(); // this node was paused; the reply may be in its mailbox
    }
    if (pending.isPresent() && !pending.get().proxied()) {
      askProxies(pending.get(), random, view, send);
      return Optional.empty();
    }
    Optional<Accusation> failed =
        pending.map(probe -> new Accusation(self, probe.target(), probe.incarnation()));
    probe(now, view, () -> secret ? random.nextLong() : number + 1, send);
    return failed;
  }

  private void probe(long now, View view, LongSupplier numbers, BiConsumer<NodeId, Plain> send) {
    pending = Optional.empty();
    dueAt = now + settings.probeInterval().toNanos();
    for (int tries = 0; pending.isEmpty() && tries < Math.min(2, view.size()); tries++) {
      next = (next + 1) % view.size();
      Entry target = view.get(next);
      if (!target.origin().equals(self)) {
        number = numbers.getAsLong();
        pending =
            Optional.of(new Pending(target.origin(), target.incarnation(), number, now, false));
        dueAt = now + settings.probeTimeout().toNanos();
        send.accept(target.origin(), new Probe(self, self, number));
      }
    }
  }

  private void askProxies(
      Pending probe, RandomGenerator random, View view, BiConsumer<NodeId, Plain> send) {
    pending =
        Optional.of(
            new Pending(probe.target(), probe.incarnation(), probe.number(), probe.sentAt(), true));
    dueAt = probe.sentAt() + settings.probeInterval().toNanos();
    for (NodeId proxy :
        PeerSelector.draw(view, settings.proxies(), List.of(self, probe.target()), random)) {
      send.accept(proxy, new ProbeFor(self, probe.target(), probe.number()));
    }
  }
}
