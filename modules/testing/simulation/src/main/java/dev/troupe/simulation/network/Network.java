package dev.troupe.simulation.network;

import dev.troupe.core.node.NodeId;
import dev.troupe.simulation.kernel.Host;
import dev.troupe.simulation.kernel.Loop;
import dev.troupe.simulation.kernel.Seeds;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import org.apiguardian.api.API;

/**
 * All links between nodes. {@code cut}, {@code hold} and their opposites affect one direction, and
 * {@link #partition} and {@link #blackhole} both. {@link Cut#heal} undoes one cut; {@link #heal}
 * undoes all cuts of a direction.
 */
public final class Network {

  private record Direction(NodeId from, NodeId to) {}

  private final Loop loop;
  private final Host world;
  private final Seeds seeds;
  private final LinkSettings usual;
  private final Function<NodeId, Optional<? extends Host>> incarnations;
  private final Map<NodeId, Map<NodeId, Link>> links = new LinkedHashMap<>();
  private BiConsumer<NodeId, NodeId> beforeSilence = (from, to) -> {};
  private MessageObserver observer; // null if there is none, which costs nothing

  /**
   * @param usual the initial settings of every link
   * @param incarnations returns a node's current incarnation, if it is up
   */
  @API(status = API.Status.INTERNAL)
  public Network(
      Loop loop,
      Host world,
      Seeds seeds,
      LinkSettings usual,
      Collection<NodeId> nodes,
      Function<NodeId, Optional<? extends Host>> incarnations) {
    this.loop = loop;
    this.world = world;
    this.seeds = seeds;
    this.usual = usual;
    this.incarnations = incarnations;
    nodes.forEach(this::add);
  }

  /** Connects a new node to all others. */
  @API(status = API.Status.INTERNAL)
  public void add(NodeId node) {
    links.put(node, new LinkedHashMap<>());
  }

  /** Returns a link, for callers that send on it often. */
  @API(status = API.Status.INTERNAL)
  public Route route(NodeId from, NodeId to) {
    return link(from, to);
  }

  /** Sends a message. */
  @API(status = API.Status.INTERNAL)
  public void send(NodeId from, NodeId to, Packet packet) {
    link(from, to).accept(packet);
  }

  /** Sets the observer of all further messages. Pekko's system messages are not shown to it. */
  public void observe(MessageObserver by) {
    observer = by;
  }

  Packet observed(NodeId from, NodeId to, Packet packet) {
    if (observer == null || packet.reliable()) {
      return packet;
    }
    Runnable arrived = observer.sent(from, to, packet.what());
    Runnable delivery = packet.delivery();
    return new Packet(
        packet.what(),
        false,
        () -> {
          arrived.run();
          delivery.run();
        });
  }

  /** Returns the settings of one direction. */
  public LinkSettings settings(NodeId from, NodeId to) {
    return link(from, to).settings();
  }

  /** Changes the settings of one direction, and returns the previous ones. */
  public LinkSettings link(NodeId from, NodeId to, LinkSettings settings) {
    Link link = link(from, to);
    LinkSettings before = link.settings();
    link.settings(settings);
    return before;
  }

  /** Samples the latency of one direction, using the given randomness. */
  public long latencyNanos(NodeId from, NodeId to, RandomGenerator random) {
    return link(from, to).settings().latency().nanos(random);
  }

  /** Returns since when a direction has been open, or {@link Long#MAX_VALUE} if it is not. */
  public long openSince(NodeId from, NodeId to) {
    return link(from, to).openSince();
  }

  /** Sets a listener that is called just before a direction is cut or held. */
  public void beforeSilence(BiConsumer<NodeId, NodeId> listener) {
    beforeSilence = listener;
  }

  /** Drops all messages in one direction, including those in flight. */
  public Cut cut(NodeId from, NodeId to) {
    return cut(List.of(new Direction(from, to)), Link::cut);
  }

  /** Cuts all links between the two sides, in both directions. */
  public Cut partition(Collection<NodeId> one, Collection<NodeId> other) {
    return cut(between(one, other), Link::cut);
  }

  /**
   * Silently drops all further packets between the two sides, in both directions. Pass all nodes as
   * both sides to affect all links.
   *
   * <p>Unlike in a {@link #partition}, messages wait and are retransmitted as by TCP: about 0.2,
   * 0.4 and 0.8 s after the first was dropped, and so on, at most 120 s apart. After healing, each
   * direction delivers its backlog in order at its next retransmission. In a Pekko Cluster, the
   * backlog is limited by {@code outbound-message-queue-size}. A restart at either end discards the
   * backlog and the backoff.
   */
  public Cut blackhole(Collection<NodeId> one, Collection<NodeId> other) {
    return cut(between(one, other), Link::blackhole);
  }

  /** Replaces the connections from and to a node that restarts. */
  @API(status = API.Status.INTERNAL)
  public void reconnect(NodeId node) {
    links.get(node).values().forEach(Link::reconnect);
    links.values().stream()
        .map(from -> from.get(node))
        .filter(Objects::nonNull)
        .forEach(Link::reconnect);
  }

  private static List<Direction> between(Collection<NodeId> one, Collection<NodeId> other) {
    List<Direction> directions = new ArrayList<>();
    for (NodeId from : one) {
      for (NodeId to : other) {
        if (!from.equals(to)) {
          directions.add(new Direction(from, to));
          directions.add(new Direction(to, from));
        }
      }
    }
    return directions;
  }

  private Cut cut(List<Direction> directions, BiConsumer<Link, Cut> fault) {
    List<Link> concerned = directions.stream().map(d -> link(d.from(), d.to())).toList();
    directions.forEach(d -> beforeSilence.accept(d.from(), d.to()));
    Cut cut = new Cut(concerned);
    concerned.forEach(link -> fault.accept(link, cut));
    return cut;
  }

  /** Undoes all cuts and blackholes of one direction. */
  public void heal(NodeId from, NodeId to) {
    link(from, to).healAll();
  }

  /** Buffers all further messages in one direction. */
  public void hold(NodeId from, NodeId to) {
    beforeSilence.accept(from, to);
    link(from, to).hold();
  }

  /** Sends the buffered messages in order. */
  public void release(NodeId from, NodeId to) {
    link(from, to).release();
  }

  /** Undoes all cuts and blackholes, and releases all held links. */
  public void healAll() {
    everyLink(Link::healAll);
    everyLink(Link::release);
  }

  private void everyLink(Consumer<Link> action) {
    links.values().forEach(from -> from.values().forEach(action));
  }

  private Link link(NodeId from, NodeId to) {
    Map<NodeId, Link> outgoing = links.get(from);
    Link known = outgoing == null ? null : outgoing.get(to);
    if (known != null) {
      return known;
    }
    if (outgoing == null || !links.containsKey(to)) {
      throw new IllegalArgumentException(
          "there is no link from %s to %s; the nodes are %s".formatted(from, to, links.keySet()));
    }
    Link opened = open(from, to);
    outgoing.put(to, opened);
    return opened;
  }

  private Link open(NodeId from, NodeId to) {
    String name = from + ">" + to;
    return new Link(this, loop, from, to, seeds.stream("network/" + name), name);
  }

  // Used by Link.

  Host world() {
    return world;
  }

  LinkSettings usual() {
    return usual;
  }

  Optional<? extends Host> incarnation(NodeId node) {
    return incarnations.apply(node);
  }
}
