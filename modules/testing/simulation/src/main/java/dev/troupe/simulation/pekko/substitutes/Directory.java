package dev.troupe.simulation.pekko.substitutes;

import dev.troupe.core.node.Discovery;
import dev.troupe.core.node.NodeId;
import dev.troupe.core.node.Peers;
import dev.troupe.core.node.ProtocolKey;
import dev.troupe.simulation.kernel.Loop;
import dev.troupe.simulation.kernel.Seeds;
import dev.troupe.simulation.network.Network;
import dev.troupe.simulation.pekko.Incarnation;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.ActorRef;
import org.apiguardian.api.API;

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
@API(status = API.Status.INTERNAL)
public final class Directory {

  // Only the maps keyed by protocol are iterated, and those are sorted.

  /** An announcement, numbered in global order. */
  private record Announcement(long number, long nanos, String path) {}

  private record Known(long number, ActorRef<Object> actor) {}

  private final Loop loop;
  private final Network network;
  private final Seeds seeds;
  private final Map<NodeId, Map<String, Announcement>> announced = new HashMap<>();
  private final Map<NodeId, View> views = new HashMap<>();
  private long announcements;

  public Directory(Loop loop, Network network, Seeds seeds) {
    this.loop = loop;
    this.network = network;
    this.seeds = seeds;
    network.beforeSilence((from, to) -> views.get(to).learnAll(from));
  }

  /**
   * @param incarnation returns the node's latest one, or {@code null} before its first start
   */
  public View of(NodeId node, Supplier<Incarnation> incarnation) {
    return views.computeIfAbsent(node, id -> new View(id, incarnation));
  }

  private Map<String, Announcement> announcedBy(NodeId node) {
    return announced.getOrDefault(node, Map.of());
  }

  /** The announcements that one node has learned. */
  public final class View implements Discovery {

    private final NodeId self;
    private final Supplier<Incarnation> incarnation;
    private final Map<NodeId, Map<String, Known>> known = new HashMap<>();
    private long since;

    private View(NodeId self, Supplier<Incarnation> incarnation) {
      this.self = self;
      this.incarnation = incarnation;
    }

    /** Clears the view when the node starts. */
    public void clear() {
      known.clear();
      since = loop.nanos();
    }

    @Override
    public <M> void announce(ProtocolKey<M> protocol, ActorRef<M> actor) {
      var latest =
          new Announcement(announcements++, loop.nanos(), incarnation.get().publish(actor));
      announced.computeIfAbsent(self, node -> new TreeMap<>()).put(protocol.name(), latest);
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
      if (newest == null || incarnation.get() == null || !incarnation.get().alive()) {
        return Optional.empty();
      }
      Map<String, Known> ofNode = known.computeIfAbsent(from, node -> new HashMap<>());
      Known before = ofNode.get(protocol);
      if ((before == null || before.number() < newest.number()) && hasArrived(from, newest)) {
        ofNode.put(protocol, new Known(newest.number(), incarnation.get().find(newest.path())));
      }
      return Optional.ofNullable(ofNode.get(protocol)).map(Known::actor);
    }

    private boolean hasArrived(NodeId from, Announcement latest) {
      if (from.equals(self)) {
        return true;
      }
      long openSince = network.openSince(from, self);
      if (openSince == Long.MAX_VALUE) {
        return false;
      }
      // A separate random stream, so that the order in which nodes ask does not matter.
      String stream = "discovery/" + from + ">" + self + "/" + latest.number();
      long latency = network.latencyNanos(from, self, seeds.stream(stream));
      return Math.max(openSince, Math.max(latest.nanos(), since)) + latency <= loop.nanos();
    }
  }
}
