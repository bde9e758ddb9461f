package dev.troupe.simulation.network;

import dev.troupe.core.node.NodeId;
import dev.troupe.simulation.kernel.Alarm;
import dev.troupe.simulation.kernel.Host;
import dev.troupe.simulation.kernel.Label;
import dev.troupe.simulation.kernel.Lane;
import dev.troupe.simulation.kernel.Loop;
import dev.troupe.simulation.kernel.Task;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.Set;
import java.util.random.RandomGenerator;

/** One direction between two nodes. A run can have millions, so it is kept small. */
final class Link extends Label implements Route {

  private final Network network;
  private final Loop loop;
  private final NodeId from;
  private final NodeId to;
  private final RandomGenerator random;
  private LinkSettings settings;
  private Host newestReceiver;
  private Lane arrivals;
  private long newestArrival = -1;
  private long openSince;
  private int cuts;
  private boolean held;
  private Deque<Packet> queued; // null when empty, since most links are never held
  private Set<Cut> cutBy; // null when empty, since most links are never cut
  private Stall stall; // null unless a blackhole is active or its backlog still waits

  Link(Network network, Loop loop, NodeId from, NodeId to, RandomGenerator random, String name) {
    super(loop, name);
    this.network = network;
    this.loop = loop;
    this.from = from;
    this.to = to;
    this.random = random;
    this.settings = network.usual();
  }

  LinkSettings settings() {
    return settings;
  }

  void settings(LinkSettings other) {
    settings = other;
    loop.note("link", "settings", this);
  }

  /** Sends a message and notifies the network's observer. */
  @Override
  public void accept(Packet packet) {
    send(network.observed(from, to, packet));
  }

  private void send(Packet packet) {
    // Always consume the random numbers, so that a cut does not change the fate of later messages.
    boolean lost = random.nextDouble() < settings.loss();
    boolean twice = random.nextDouble() < settings.duplication();
    long latency = settings.latency().nanos(random);
    boolean cut = cutBy != null;
    if (stall != null && !cut) {
      enqueue(packet);
      stall.startTimer();
    } else if (held || cut && packet.reliable()) {
      enqueue(packet);
    } else if (cut || lost && !packet.reliable()) {
      note("lost", packet);
    } else {
      transmit(packet, latency);
      if (twice) {
        transmit(packet, latency);
      }
    }
  }

  @Override
  public int waiting() {
    return queued == null ? 0 : queued.size();
  }

  @Override
  public boolean isOpen() {
    return !held && cutBy == null && stall == null;
  }

  private void enqueue(Packet packet) {
    if (queued == null) {
      queued = new ArrayDeque<>();
    }
    queued.add(packet);
  }

  private void transmit(Packet packet, long latency) {
    long at = loop.nanos() + latency;
    if (!settings.reordering()) {
      at = Math.max(at, newestArrival + 1);
      newestArrival = at;
    }
    int cutsAtStart = cuts;
    loop.at(at, new Task(network.world(), "link", this, () -> deliver(packet, cutsAtStart)));
  }

  private void deliver(Packet packet, int cutsAtStart) {
    if (cuts != cutsAtStart) {
      if (packet.reliable()) {
        send(packet);
      } else {
        note("lost", packet);
      }
      return;
    }
    if (newestReceiver == null || !newestReceiver.alive()) {
      connect();
    }
    note(newestReceiver == null ? "nobody" : "arrived", packet);
    if (newestReceiver != null) {
      // The lane keeps the order of messages that waited for a paused receiver.
      arrivals.submit(new Task(newestReceiver, "receive", packet.what(), packet.delivery()));
    }
  }

  /** Each incarnation of the receiver gets a new connection. */
  private void connect() {
    newestReceiver = network.incarnation(to).orElse(null);
    arrivals = new Lane(loop);
  }

  private void note(String kind, Packet packet) {
    loop.note(kind, packet.what(), this);
  }

  /** Returns since when the link has been open, or {@link Long#MAX_VALUE} if it is not. */
  long openSince() {
    return isOpen() ? openSince : Long.MAX_VALUE;
  }

  void cut(Cut by) {
    if (cutBy == null) {
      cutBy = new HashSet<>();
    }
    cutBy.add(by);
    cuts++;
    newestArrival = -1; // lost messages do not delay later ones
    loop.note("link", "cut", this);
  }

  void blackhole(Cut by) {
    if (stall == null) {
      stall = new Stall();
    }
    if (stall.blackholes.add(by)) {
      loop.note("link", "blackholed", this);
    }
  }

  /** Called when a node at either end restarts. */
  void reconnect() {
    if (stall != null) {
      stall.reconnect();
    }
  }

  void heal(Cut by) {
    if (stall != null) {
      stall.repair(Set.of(by));
    }
    if (cutBy != null && cutBy.remove(by) && cutBy.isEmpty()) {
      removeCuts();
    }
  }

  void healAll() {
    if (stall != null) {
      stall.repair(Set.copyOf(stall.blackholes));
    }
    removeCuts();
  }

  private void removeCuts() {
    if (cutBy != null) {
      cutBy = null;
      open();
    }
  }

  void hold() {
    held = true;
    loop.note("link", "held", this);
  }

  void release() {
    if (held) {
      held = false;
      open();
    }
  }

  /** Resends the buffered messages. Those that must still wait are buffered again. */
  private void open() {
    if (stall != null) {
      return;
    }
    openSince = loop.nanos();
    loop.note("link", "opened", this);
    int waiting = queued == null ? 0 : queued.size();
    for (int i = 0; i < waiting; i++) {
      send(queued.remove());
    }
  }

  /** The TCP connection, from the start of a blackhole until a retransmission gets through. */
  private final class Stall {
    private final Set<Cut> blackholes = new HashSet<>(); // its order has no effect
    private boolean isEstablished = isUp(from) && isUp(to);
    private Alarm timer; // null until a packet is dropped

    void startTimer() {
      if (timer == null) {
        schedule(
            isEstablished
                ? Retransmission.ofData(loop.nanos(), random)
                : Retransmission.ofHandshake(loop.nanos()));
      }
    }

    private void schedule(Retransmission backoff) {
      var retry = new Task(network.world(), "retransmit", Link.this, () -> retransmit(backoff));
      timer = loop.at(backoff.next(loop.nanos()), retry);
    }

    private void retransmit(Retransmission backoff) {
      if (!isUp(from)) {
        reconnect();
      } else if (blackholes.isEmpty()) {
        end();
      } else {
        schedule(backoff);
      }
    }

    void repair(Set<Cut> healed) {
      if (blackholes.removeAll(healed) && blackholes.isEmpty()) {
        if (timer == null) {
          end();
        } else {
          loop.note("link", "repaired", Link.this);
        }
      }
    }

    /** Discards the backoff and the backlog, except for the messages that Pekko resends. */
    void reconnect() {
      isEstablished = false;
      if (timer != null) {
        timer.cancel();
        timer = null;
        queued.stream().filter(it -> !it.reliable()).forEach(it -> note("lost", it));
        queued.removeIf(it -> !it.reliable());
      }
      if (blackholes.isEmpty()) {
        end();
      }
    }

    private void end() {
      stall = null;
      if (isOpen()) {
        open();
      }
    }

    private boolean isUp(NodeId node) {
      return network.incarnation(node).isPresent();
    }
  }
}
