package dev.troupe.core.live.transport;

import dev.troupe.core.trace.Trace;
import dev.troupe.pekko.ArterySockets;
import dev.troupe.pekko.ClusterHeartbeats;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import org.apache.pekko.actor.AbstractActorWithTimers;
import org.apache.pekko.actor.ActorIdentity;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.actor.Address;
import org.apache.pekko.actor.Identify;
import org.apache.pekko.cluster.Cluster;
import org.apache.pekko.cluster.Member;
import org.apache.pekko.cluster.MemberStatus;
import org.apache.pekko.io.Tcp;
import org.apache.pekko.io.TcpMessage;
import org.apache.pekko.pattern.Patterns;

/**
 * Resets Artery's connections to a peer when the network to it returns, because TCP's exponential
 * backoff would leave them idle for up to two minutes.
 *
 * <p>The responses to Pekko's own heartbeats show that there is contact with a member. Without them
 * the member is pinged. If it does not answer either, it is probed with a new connection at every
 * tick, so no backoff delays the probes. The kernel of a paused or overloaded peer accepts them,
 * and its connections are kept. The reset waits for the repair, so that it reaches the peer and
 * leaves nothing half-open. Artery treats it like any lost connection: it reconnects and resends
 * system messages, without a quarantine and without counting a restart.
 *
 * <p>This is a classic actor, as Pekko's TCP protocol and actor selections require.
 */
final class Reconnector extends AbstractActorWithTimers {

  private static final Duration TICK = Duration.ofMillis(500);
  private static final Duration PROBE_TIMEOUT = Duration.ofSeconds(1);

  /** Longer than Artery's flush of one second. */
  private static final int FLUSH_TICKS = 3;

  /** A member that is on its way out may answer a ping with a quarantine. */
  private static final Set<MemberStatus> DEPARTING =
      Set.of(MemberStatus.leaving(), MemberStatus.exiting(), MemberStatus.down());

  private record Tick() {}

  private record Probed(Address peer, long startedAt, List<ActorRef> connections, boolean isOpen) {}

  private final ActorSystem system = getContext().getSystem();
  private final Map<Address, Silence<ActorRef>> peers = new HashMap<>();
  private final Map<Address, Long> heartbeats = new HashMap<>();
  private final Trace trace;
  private long now;
  private int ticksInShutdown;

  Reconnector(Trace trace) {
    this.trace = trace;
    getTimers().startTimerWithFixedDelay("tick", new Tick(), TICK);
  }

  @Override
  public Receive createReceive() {
    return receiveBuilder()
        .match(Tick.class, it -> tick())
        .match(Probed.class, this::probed)
        .match(
            ActorIdentity.class,
            it -> it.getActorRef().ifPresent(actor -> responded(actor.path().address())))
        .build();
  }

  private void tick() {
    now++;
    Set<Address> members = pingMembers();
    try {
      endStuckShutdown();
      for (Address peer : List.copyOf(peers.keySet())) {
        if (peers.get(peer).needsProbe(now)) {
          // A former member needs its connections to learn of its removal, and to join again.
          var connections = ArterySockets.connections(system, peer);
          if (!connections.isEmpty()) {
            probe(peer, connections);
          } else if (!members.contains(peer)) {
            abort(peers.remove(peer).responded(now));
          }
        }
      }
    } catch (LinkageError | RuntimeException e) {
      trace.emit("transport-unknown", "reason", e);
      getContext().stop(getSelf());
    }
  }

  /** With TLS, a control stream sometimes outlives Artery's shutdown, which then never ends. */
  private void endStuckShutdown() {
    var remaining = ArterySockets.connectionsInShutdown(system);
    if (!remaining.isEmpty() && ++ticksInShutdown > FLUSH_TICKS) {
      abort(remaining);
    }
  }

  private Set<Address> pingMembers() {
    var cluster = Cluster.get(system);
    var members = new HashSet<Address>();
    for (Member member : cluster.state().getMembers()) {
      Address peer = member.address();
      if (!cluster.isTerminated()
          && !peer.equals(cluster.selfAddress())
          && !DEPARTING.contains(member.status())) {
        members.add(peer);
        peers.putIfAbsent(peer, new Silence<>(now));
        if (needsPing(cluster, peer)) {
          system.actorSelection(peer + "/system").tell(new Identify(0), getSelf());
        }
      }
    }
    heartbeats.keySet().retainAll(members);
    return members;
  }

  /** Pekko monitors only some members of a large cluster. The others are pinged at every tick. */
  private boolean needsPing(Cluster cluster, Address peer) {
    OptionalLong latest = ClusterHeartbeats.latestResponse(cluster, peer);
    if (latest.isEmpty()) {
      return true;
    }
    Long before = heartbeats.put(peer, latest.getAsLong());
    if (before != null && before != latest.getAsLong()) {
      responded(peer);
    }
    return peers.get(peer).needsPing(now);
  }

  /** The probe's connection closes with the temporary actor of the request. */
  private void probe(Address peer, List<ActorRef> connections) {
    long startedAt = now;
    ActorRef self = getSelf();
    var connect =
        TcpMessage.connect(ArterySockets.endpoint(peer), null, List.of(), PROBE_TIMEOUT, false);
    Patterns.ask(Tcp.get(system).manager(), connect, PROBE_TIMEOUT.multipliedBy(5))
        .thenApply(it -> new Probed(peer, startedAt, connections, it instanceof Tcp.Connected))
        .thenAccept(it -> self.tell(it, self));
  }

  private void probed(Probed probe) {
    if (probe.isOpen) {
      responded(probe.peer);
    } else if (peers.containsKey(probe.peer)) {
      peers.get(probe.peer).probeFailed(probe.startedAt, probe.connections);
    }
  }

  private void responded(Address peer) {
    List<ActorRef> stalled = peers.containsKey(peer) ? peers.get(peer).responded(now) : List.of();
    if (!stalled.isEmpty()) {
      abort(stalled);
      trace.emit("connections-reset", "peer", peer.toString());
    }
  }

  private static void abort(List<ActorRef> connections) {
    connections.forEach(it -> it.tell(TcpMessage.abort(), ActorRef.noSender()));
  }
}
