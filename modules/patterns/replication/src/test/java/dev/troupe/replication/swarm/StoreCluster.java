package dev.troupe.replication.swarm;

import dev.troupe.core.node.NodeContext;
import dev.troupe.core.node.NodeId;
import dev.troupe.core.node.ProtocolKey;
import dev.troupe.replication.antientropy.AntiEntropySettings;
import dev.troupe.replication.hints.HintedStore;
import dev.troupe.replication.hints.HintsSettings;
import dev.troupe.replication.partition.Agreement;
import dev.troupe.replication.partition.Homes;
import dev.troupe.replication.partition.Partitioning;
import dev.troupe.replication.partition.Partitioning.Part;
import dev.troupe.replication.partition.Sharing;
import dev.troupe.replication.store.Ring;
import dev.troupe.replication.store.Store;
import dev.troupe.replication.store.StoreSettings;
import dev.troupe.simulation.SimulatedNode;
import dev.troupe.simulation.Simulation;
import dev.troupe.simulation.SimulationBuilder;
import dev.troupe.simulation.Swarm;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.Props;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/**
 * Five store nodes, a client node, and their operator, who changes the ring and replaces damaged
 * disks. The ring's agreement is a linearizable map outside the simulation, with delays.
 */
final class StoreCluster {

  static final List<NodeId> NODES =
      Stream.of("n1", "n2", "n3", "n4", "n5").map(NodeId::new).toList();
  static final NodeId CLIENT = new NodeId("client");
  static final int REPLICAS = 3;

  final boolean isAgreed;
  private final boolean losesNode;
  private final boolean crashesOnRingChange;
  private final int maxLagMillis;
  private final RandomGenerator random;
  private final SortedMap<String, String> texts = new TreeMap<>();
  private final Map<NodeId, Consumer<SortedMap<String, String>>> watchers = new TreeMap<>();
  private final Map<NodeId, Part> wanted = new TreeMap<>();
  private final Set<NodeId> retired = new TreeSet<>();
  private final Set<NodeId> withDamagedHint = new TreeSet<>();
  private final List<Runnable> parked = new ArrayList<>();
  private boolean hasLostNode;
  private boolean faultsAreOver;
  private int requests;
  private Simulation sim;

  StoreCluster(Swarm swarm) {
    isAgreed = swarm.enabled("ring-changes", 0.6);
    losesNode = isAgreed && swarm.enabled("lost-node", 0.4);
    crashesOnRingChange = isAgreed && swarm.enabled("crash-on-ring-change");
    maxLagMillis = swarm.pick("agreement lag", 20, 1000);
    random = swarm.random("operator");
    members().forEach(node -> wanted.put(node, Part.IN));
  }

  /** Returns the initial members of the ring. */
  List<NodeId> members() {
    return isAgreed ? NODES.subList(0, REPLICAS) : NODES;
  }

  Simulation start(SimulationBuilder world) {
    NODES.forEach(id -> world.node(id.name(), this::guardian));
    sim =
        world
            .client("client", node -> Behaviors.setup(context -> resume()))
            .maxDamagedNodes(losesNode ? 0 : 1)
            .onExit(this::exited)
            .start();
    NODES.forEach(sim.node("client").discovery().peers(Store.KEY)::find);
    return sim;
  }

  /** Runs an action after a delay, but not during an idle period or an outage of all nodes. */
  void later(Duration delay, Runnable action) {
    sim.after(
        delay,
        () -> {
          if (!sim.node("client").isUp()) {
            parked.add(action);
          } else if (sim.isIdle()) {
            later(Duration.ofMillis(500), action);
          } else {
            action.run();
          }
        });
  }

  private Behavior<Object> resume() {
    parked.forEach(action -> later(Duration.ofMillis(100), action));
    parked.clear();
    return Behaviors.empty();
  }

  private Behavior<?> guardian(NodeContext node) {
    return retired.contains(node.id())
        ? Behaviors.empty()
        : Behaviors.<Store.Command>setup(
            context -> {
              var config = context.getSystem().settings().config();
              var settings = StoreSettings.from(config);
              var sharing =
                  isAgreed
                      ? Sharing.agreed(agreement(node.id()))
                      : Sharing.fixed(settings.ring().directory());
              return HintedStore.create(
                  node,
                  settings,
                  HintsSettings.from(config),
                  AntiEntropySettings.from(config),
                  sharing,
                  false);
            });
  }

  /** Tells the operator of a {@link DamagedHint}, which the nemesis does not know of. */
  void replaceDiskOnExit(NodeId node) {
    withDamagedHint.add(node);
  }

  /** Restarts a node that exited, on an empty disk if bit rot may be the reason. */
  private void exited(SimulatedNode node, String reason) {
    if (withDamagedHint.remove(node.id())) {
      sim.reached("damaged-hint-detected");
      node.disk().replace();
    } else if (sim.timesReached("BIT_ROT") > 0 && sim.damagedNodes().contains(node.id())) {
      node.disk().replace();
    }
    later(Duration.ofSeconds(2), node::restart);
  }

  private Agreement agreement(NodeId node) {
    return new Agreement() {
      @Override
      public void watch(Consumer<SortedMap<String, String>> listener) {
        watchers.put(node, listener);
        notifyLater(node);
      }

      @Override
      public void write(Map<String, Optional<String>> expected, Map<String, String> changes) {
        sim.after(lag().dividedBy(4), () -> compareAndSet(node, expected, changes));
      }
    };
  }

  private void compareAndSet(
      NodeId writer, Map<String, Optional<String>> expected, Map<String, String> changes) {
    if (expected.entrySet().stream()
        .allMatch(it -> it.getValue().equals(Optional.ofNullable(texts.get(it.getKey()))))) {
      texts.putAll(changes);
      watchers.keySet().forEach(this::notifyLater);
      if (crashesOnRingChange && !faultsAreOver && random.nextInt(6) == 0) {
        var victim = sim.node((random.nextBoolean() ? writer : anyNode()).name());
        victim.crash();
        later(Duration.ofMillis(random.nextInt(3000)), victim::restart);
      }
    }
  }

  private void notifyLater(NodeId node) {
    var listener = watchers.get(node);
    sim.after(
        lag(),
        () ->
            sim.node(node.name())
                .call(
                    "ring",
                    system -> {
                      if (watchers.get(node) == listener) {
                        listener.accept(new TreeMap<>(texts));
                      }
                    }));
  }

  private Duration lag() {
    return Duration.ofMillis(1 + random.nextInt(maxLagMillis));
  }

  private NodeId anyNode() {
    return NODES.get(random.nextInt(NODES.size()));
  }

  /** Acts about twice a second: changes the ring at random, and repeats lost requests. */
  void operate() {
    if (!faultsAreOver && random.nextInt(3) == 0) {
      changeRing(anyNode());
    }
    wanted.forEach(this::pursue);
    later(Duration.ofMillis(500), this::operate);
  }

  private void changeRing(NodeId node) {
    if (retired.contains(node)) {
      return;
    }
    if (wanted.get(node) != Part.IN) {
      wanted.put(node, Part.IN);
    } else if (Collections.frequency(wanted.values(), Part.IN) > REPLICAS) {
      boolean isLost = losesNode && !hasLostNode;
      wanted.put(node, isLost ? Part.GONE : Part.LEAVING);
      if (isLost) {
        hasLostNode = true;
        retired.add(node);
        sim.node(node.name()).crash();
      }
      sim.reached(isLost ? "node-lost" : "node-leaves");
    }
  }

  private void pursue(NodeId node, Part part) {
    var running = running();
    if (!part.name().equalsIgnoreCase(texts.get("node/" + node))) {
      this.<Partitioning.Command, Partitioning.Ring>send(
          CLIENT,
          running.get(random.nextInt(running.size())),
          Partitioning.KEY,
          to ->
              part == Part.IN
                  ? new Partitioning.Join(node, to)
                  : new Partitioning.Leave(node, part == Part.GONE, to),
          ring -> {});
    }
  }

  void endFaults() {
    faultsAreOver = true;
  }

  /** Returns whether some disk has lost what it acknowledged. */
  boolean hasLostData() {
    return hasLostNode || !sim.damagedNodes().isEmpty();
  }

  /** Returns whether a node may run on an earlier state of its disk, which it cannot detect. */
  boolean mayBeRolledBack() {
    return sim.timesReached("OLD_DISK") + sim.timesReached("BIT_ROT") > 0;
  }

  /** Returns the nodes that are supposed to run. */
  List<NodeId> running() {
    return NODES.stream().filter(node -> !retired.contains(node)).toList();
  }

  /** Returns the nodes that are supposed to store partitions. */
  List<NodeId> staying() {
    return NODES.stream().filter(node -> wanted.get(node) == Part.IN).toList();
  }

  /** Returns the agreed replicas of each partition; empty until the ring is bootstrapped. */
  SortedMap<Integer, Homes> table(int partitions) {
    if (!isAgreed) {
      return new Ring(NODES, partitions, REPLICAS).directory().table();
    }
    var table = new TreeMap<Integer, Homes>();
    texts
        .subMap("partition/", "partition0")
        .forEach((key, text) -> table.put(Integer.valueOf(key.split("/")[1]), Homes.parse(text)));
    return table;
  }

  /** Sends a request from one node to another, and passes on its first reply. */
  <Q, R> void send(
      NodeId from,
      NodeId to,
      ProtocolKey<Q> protocol,
      Function<ActorRef<R>, Q> request,
      Consumer<R> onReply) {
    var client = sim.node(from.name());
    client.call(
        "request",
        system -> {
          Behavior<R> once =
              Behaviors.receiveMessage(
                  reply -> {
                    onReply.accept(reply);
                    return Behaviors.stopped();
                  });
          var replyTo = system.systemActorOf(once, "request-" + ++requests, Props.empty());
          client.discovery().peers(protocol).tell(to, request.apply(replyTo));
        });
  }

  /**
   * Sends a request within a node, and runs the simulation until the reply arrives or 2 s have
   * passed.
   */
  <Q, R> Optional<R> ask(NodeId to, ProtocolKey<Q> protocol, Function<ActorRef<R>, Q> request) {
    var replies = new ArrayList<R>();
    send(to, to, protocol, request, replies::add);
    sim.runUntil(Duration.ofSeconds(2), () -> !replies.isEmpty());
    return replies.stream().findFirst();
  }
}
