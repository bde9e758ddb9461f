package dev.troupe.membership.gossip;

import dev.troupe.core.node.NodeId;
import dev.troupe.membership.gossip.Effect.CheckConnection;
import dev.troupe.membership.gossip.Gossip.Alive;
import dev.troupe.membership.gossip.Gossip.Probe;
import dev.troupe.membership.gossip.Gossip.ProbeFor;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;

/**
 * SWIM's failure detector (§3.1). In each probe interval, this member pings one other. If no ack
 * arrives within the probe timeout, it sends a ping-req to a few proxies, which ping the target and
 * forward its ack. If there is still no ack at the end of the interval, the target is handed to
 * {@link Suspicions}.
 *
 * <p>On the wire, a ping is a {@link Probe}, a ping-req a {@link ProbeFor}, and an ack an {@link
 * Alive}.
 *
 * <p>Targets are taken in turn (§4.3), so each is pinged within as many intervals as there are
 * members. Every member starts at a random position, so some member pings a given one about once
 * per interval, whatever the size of the cluster.
 */
final class FailureDetector {

  /**
   * A ping that has no ack yet.
   *
   * @param timeoutAt when to ask proxies; {@link GossipState#NEVER} once they have been asked
   */
  private record Ping(Entry target, long number, long timeoutAt) {
    boolean isAcknowledgedBy(Alive ack) {
      return target.origin().equals(ack.target()) && number == ack.number();
    }
  }

  private final NodeId self;
  private final GossipSettings settings;
  private final Members members;
  private final Suspicions suspicions;
  private final Verifier verifier;
  private final EffectBuffer output;

  private Optional<Ping> pending = Optional.empty();
  private long intervalEndsAt;
  private long number;

  /** Never reduced to the size of the view, which is tiny at first and would erase its start. */
  private long position;

  FailureDetector(
      GossipSettings settings,
      Members members,
      Suspicions suspicions,
      Verifier verifier,
      EffectBuffer output,
      long now,
      RandomGenerator random) {
    this.self = members.self();
    this.settings = settings;
    this.members = members;
    this.suspicions = suspicions;
    this.verifier = verifier;
    this.output = output;
    this.position = random.nextInt(1 << 30);
    this.intervalEndsAt = now + random.nextLong(settings.probeInterval().toNanos());
  }

  long dueAt() {
    return Math.min(intervalEndsAt, pending.map(Ping::timeoutAt).orElse(GossipState.NEVER));
  }

  void onDue(long now, RandomGenerator random) {
    if (now - dueAt() > settings.probeTimeout().toNanos()) {
      pending = Optional.empty(); // This node was paused, and the ack may be in its mailbox.
    }
    if (pending.isPresent() && pending.get().timeoutAt() <= now) {
      requestPings(pending.get(), now, random);
    } else if (intervalEndsAt <= now) {
      pending.ifPresent(failed -> suspicions.suspect(failed.target(), now));
      pending = Optional.empty();
      intervalEndsAt = now + settings.probeInterval().toNanos();
      secondOpinion(now, random)
          .or(this::nextInTurn)
          .ifPresent(target -> ping(target, now, random));
    }
  }

  /** Picks a suspect that lacks accusers. About twice as many members as are needed do so. */
  private Optional<Entry> secondOpinion(long now, RandomGenerator random) {
    List<Entry> suspects = suspicions.lackingAccusers(now);
    boolean isChosen =
        !suspects.isEmpty()
            && random.nextInt(members.view().size()) < 2L * settings.accusers() * suspects.size();
    return isChosen ? Optional.of(suspects.get(random.nextInt(suspects.size()))) : Optional.empty();
  }

  private Optional<Entry> nextInTurn() {
    View view = members.view();
    for (int tries = 0; tries < Math.min(2, view.size()); tries++) {
      Entry next = view.get(Math.floorMod(++position, view.size()));
      if (!next.origin().equals(self)) {
        return Optional.of(next);
      }
    }
    return Optional.empty();
  }

  private void ping(Entry target, long now, RandomGenerator random) {
    // A proxy that could predict the number could obtain a signed ack in advance.
    number = verifier.signs() ? random.nextLong() : number + 1;
    pending = Optional.of(new Ping(target, number, now + settings.probeTimeout().toNanos()));
    output.send(target.origin(), new Probe(self, self, number), now);
  }

  private void requestPings(Ping ping, long now, RandomGenerator random) {
    NodeId target = ping.target().origin();
    pending = Optional.of(new Ping(ping.target(), ping.number(), GossipState.NEVER));
    for (NodeId proxy :
        PeerSelector.draw(members.view(), settings.proxies(), List.of(self, target), random)) {
      output.send(proxy, new ProbeFor(self, target, ping.number()), now);
    }
    output.add(new CheckConnection(ping.target()));
  }

  /**
   * Replies with an ack, which is signed if a proxy will forward it. A member that is about to be
   * removed is pinged by all others, and its own budget must not make it look dead to them.
   */
  void onPing(Probe ping, long now) {
    var ack = new Alive(self, self, ping.asker(), ping.number());
    if (!ping.from().equals(ping.asker())) {
      output.send(ping.from(), verifier.sign(ack), now);
    } else if (ping.number() == Verdicts.PING_NUMBER) {
      output.sendBeyondBudget(ping.from(), ack);
    } else {
      output.send(ping.from(), ack, now);
    }
  }

  /** Acts as a proxy. The ping names the asker, so the proxy needs no state to forward the ack. */
  void onPingRequest(ProbeFor request, long now) {
    output.send(request.target(), new Probe(self, request.from(), request.number()), now);
  }

  void onAck(Alive ack, long now) {
    if (!ack.asker().equals(self)) {
      output.send(ack.asker(), ack.by(self), now);
      return;
    }
    boolean isAwaited = pending.filter(ping -> ping.isAcknowledgedBy(ack)).isPresent();
    if (isAuthentic(ack, isAwaited, now)) {
      pending = isAwaited ? Optional.empty() : pending;
      suspicions.onAlive(ack.target(), now);
    }
  }

  private boolean isAuthentic(Alive ack, boolean isAwaited, long now) {
    if (!verifier.signs() || ack.from().equals(ack.target())) {
      return true;
    }
    if (!isAwaited) {
      return false; // A proxy may be replaying it.
    }
    Optional<Refusal> refusal = verifier.refuse(ack);
    refusal.ifPresent(reason -> output.refuse(reason, ack.from(), ack.target(), now));
    return refusal.isEmpty();
  }
}
