package dev.troupe.membership;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static java.util.Objects.requireNonNull;

import dev.troupe.core.node.NodeContext;
import dev.troupe.core.trace.TraceEvent;
import dev.troupe.membership.gossip.Status;
import dev.troupe.simulation.SimulatedNode;
import dev.troupe.simulation.Simulation;
import dev.troupe.simulation.network.Latency;
import dev.troupe.simulation.network.LinkSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/** Simulated nodes that run the extension, 50 to 150 ms apart. */
final class FarCluster implements AutoCloseable {
  final Simulation sim;
  final SplittableRandom random;
  private final Map<String, Membership.Snapshot> views = new TreeMap<>();

  /** Returns when the nodes agree. By default, the contacts are n1 and n2. */
  FarCluster(long seed, int size, String settings) {
    var names = IntStream.rangeClosed(1, size).mapToObj(i -> "n" + i).toList();
    random = new SplittableRandom(seed);
    sim =
        Simulation.seeded(seed)
            .links(
                LinkSettings.LOCAL_NETWORK.withLatency(
                    Latency.between(ofMillis(50), ofMillis(150))))
            .config(
                "troupe { heartbeat.nodes = %s, gossip.contacts = [n1, n2] }%n%s"
                    .formatted(names, settings))
            .nodes(size, this::member)
            .start();
    sim.runFor(ofSeconds(15));
    awaitAgreement(ofSeconds(5));
  }

  /** Writes a shared key, and returns the settings that use it. */
  static String sharedKey(Path folder, int key) throws IOException {
    byte[] secret = new byte[32];
    secret[0] = (byte) key;
    Path file = Files.write(folder.resolve("key-" + key), Base64.getEncoder().encode(secret));
    return "troupe.gossip { signatures = shared-key, shared-key { use = a, accepted.a = \"%s\" } }"
        .formatted(file);
  }

  private Behavior<Void> member(NodeContext node) {
    views.remove(node.id().name());
    return Behaviors.setup(
        context -> {
          Membership.get(context.getSystem())
              .watch()
              .runForeach(it -> views.put(node.id().name(), it), context.getSystem());
          return Behaviors.empty();
        });
  }

  Membership.Snapshot view(SimulatedNode node) {
    return requireNonNull(views.get(node.id().name()));
  }

  List<SimulatedNode> running() {
    return sim.nodes().stream().filter(SimulatedNode::isUp).toList();
  }

  List<SimulatedNode> except(List<SimulatedNode> some) {
    return sim.nodes().stream().filter(it -> !some.contains(it)).toList();
  }

  SimulatedNode leader() {
    return sim.node(view(running().getFirst()).leader().orElseThrow());
  }

  /** Returns the leader and random other nodes. */
  List<SimulatedNode> victims(int count) {
    var nodes = new ArrayList<>(except(List.of(leader())));
    Collections.shuffle(nodes, random);
    nodes.addFirst(leader());
    return nodes.subList(0, count);
  }

  void cutOff(List<SimulatedNode> some) {
    sim.network()
        .partition(
            some.stream().map(SimulatedNode::id).toList(),
            except(some).stream().map(SimulatedNode::id).toList());
  }

  void runForUpTo(Duration time) {
    sim.runFor(ofMillis(random.nextLong(time.toMillis())));
  }

  List<TraceEvent> events(String what) {
    return sim.events().stream().filter(it -> it.what().equals(what)).toList();
  }

  /** Evaluates the condition ten times per second, which is cheaper than after each step. */
  void await(Duration limit, String what, BooleanSupplier holds) {
    for (long left = limit.toMillis(); left > 0 && !holds.getAsBoolean(); left -= 100) {
      sim.runFor(ofMillis(100));
    }
    sim.eventually(Duration.ZERO, what + " within " + limit, holds);
  }

  void awaitAgreement(Duration limit) {
    await(limit, "the running nodes agree", () -> agree(running()));
  }

  /** Returns whether these nodes see exactly each other, with the same values and leader. */
  boolean agree(List<SimulatedNode> nodes) {
    var names = nodes.stream().map(it -> it.id().name()).sorted().toList();
    if (!views.keySet().containsAll(names)) {
      return false;
    }
    var first = view(nodes.getFirst());
    return first.members().stream().map(Membership.Member::node).toList().equals(names)
        && first.members().stream().allMatch(it -> it.status() == Status.UP && !it.suspected())
        && nodes.stream()
            .map(this::view)
            .allMatch(
                it -> it.members().equals(first.members()) && it.leader().equals(first.leader()));
  }

  @Override
  public void close() {
    sim.close();
  }
}
