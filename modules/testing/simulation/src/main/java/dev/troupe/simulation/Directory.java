package dev.troupe.simulation;

import dev.troupe.core.node.Discovery;
import dev.troupe.core.node.NodeId;
import dev.troupe.core.node.Peers;
import dev.troupe.core.node.ProtocolKey;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.apache.pekko.actor.typed.ActorRef;

/**
 * Simulates discovery by gossip. A node learns of another node's announcement once the link between
 * them has been open, without interruption, for one latency since the announcement. Announcements
 * never cross a cut or held link; they arrive after it heals. A restarted node learns everything
 * again, including the announcements of nodes that are down, which stay valid until those nodes
 * announce again.
 *
 * <p>No messages are sent. A node's knowledge is computed when it asks, and just before a link is
 * cut or held, so ten thousand nodes cost nothing until they ask.
 */
final class Directory {

  // Only the maps keyed by protocol are iterated, and those are sorted.

  /** An announcement, numbered in global order. */
  private record Announcement(long number, long nanos, String path) {}

  private record Known(long number, ActorRef<Object> actor) {}

  private final Simulation simulation;
  private final Map<NodeId, Map<String, Announcement>> announced = new HashMap<>();
  private final Map<NodeId, View> views = new HashMap<>();
  private long announcements;

  Directory(Simulation simulation) {
    this.simulation = simulation;
    simulation.network().beforeSilence((from, to) -> views.get(to).learnAll(from));
  }

  View of(SimulatedNode node) {
    View view = new View(node);
    views.put(node.id(), view);
    return view;
  }

  private Map<String, Announcement> announcedBy(NodeId node) {
    return announced.getOrDefault(node, Map.of());
  }

  /** The announcements that one node has learned. */
  final class View implements Discovery {

    private final SimulatedNode self;
    private final Map<NodeId, Map<String, Known>> known = new HashMap<>();
    private long since;

    private View(SimulatedNode self) {
      this.self = self;
    }

    /** Clears the view when the node starts. */
    void forget() {
      known.clear();
      since = simulation.loop().nanos();
    }

    @Override
    public <M> void announce(ProtocolKey<M> protocol, ActorRef<M> actor) {
      announced
          .computeIfAbsent(self.id(), node -> new TreeMap<>())
          .put(
              protocol.name(),
              new Announcement(
                  announcements++, simulation.loop().nanos(), self.incarnation().publish(actor)));
    }

    @Override
    public <M> Peers<M> peers(ProtocolKey<M> protocol) {
      return node -> learn(node, protocol.name()).map(ActorRef::unsafeUpcast);
    }

    private void learnAll(NodeId from) {
      announcedBy(from).keySet().forEach(protocol -> learn(from, protocol));
    }

    private Optional<ActorRef<Object>> learn(NodeId from, String protocol) {
      Announcement newest = announcedBy(from).get(protocol);
      if (newest == null || !self.isUp()) {
        return Optional.empty();
      }
      Map<String, Known> ofNode = known.computeIfAbsent(from, node -> new HashMap<>());
      Known before = ofNode.get(protocol);
      if ((before == null || before.number() < newest.number()) && hasHeard(from, newest)) {
        ofNode.put(protocol, new Known(newest.number(), self.incarnation().find(newest.path())));
      }
      return Optional.ofNullable(ofNode.get(protocol)).map(Known::actor);
    }

    private boolean hasHeard(NodeId from, Announcement news) {
      if (from.equals(self.id())) {
        return true;
      }
      long openSince = simulation.network().openSince(from, self.id());
      if (openSince == Long.MAX_VALUE) {
        return false;
      }
      // A separate random stream, so that the order in which nodes ask does not matter.
      String stream = "discovery/" + from + ">" + self.id() + "/" + news.number();
      long latency =
          simulation.network().latencyNanos(from, self.id(), simulation.seeds().stream(stream));
      return Math.max(openSince, Math.max(news.nanos(), since)) + latency
          <= simulation.loop().nanos();
    }
  }
}
