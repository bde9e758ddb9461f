package dev.troupe.replication.hints;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.core.Bytes;
import dev.troupe.core.ask.Asks;
import dev.troupe.core.monitoring.Monitoring;
import dev.troupe.core.node.ProtocolKey;
import dev.troupe.membership.Membership;
import dev.troupe.replication.Replication;
import dev.troupe.replication.store.Content;
import dev.troupe.replication.store.Level;
import dev.troupe.replication.store.Replica;
import dev.troupe.replication.store.Ring;
import dev.troupe.replication.store.Store;
import dev.troupe.replication.store.StoreSettings;
import dev.troupe.simulation.SimulatedNode;
import dev.troupe.simulation.Simulation;
import dev.troupe.simulation.network.Latency;
import dev.troupe.simulation.network.LinkSettings;
import dev.troupe.time.version.VersionVector;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/** The store's extension with default settings, on nodes that are 50 to 150 ms apart. */
final class DistantStore implements AutoCloseable {

  record Write(Level level, Store.Written reply) {}

  final Simulation sim;
  final List<Write> acknowledged = new ArrayList<>();
  private final Ring ring;
  private int keys;

  /** Heartbeats run in odd seeds. In even ones, only timeouts reveal a failure. */
  DistantStore(long seed, int nodes) {
    var names = IntStream.rangeClosed(1, nodes).mapToObj(i -> "n" + i).toList();
    boolean heartbeats = seed % 2 != 0;
    sim =
        Simulation.seeded(seed)
            .links(
                LinkSettings.LOCAL_NETWORK.withLatency(
                    Latency.between(ofMillis(50), ofMillis(150))))
            .config(
                "troupe { store.nodes = %s, heartbeat.nodes = %s }"
                    .formatted(names, heartbeats ? names : List.of()))
            .nodes(
                nodes,
                node ->
                    Behaviors.setup(
                        context -> {
                          if (heartbeats) {
                            Membership.get(context.getSystem());
                          }
                          Replication.get(context.getSystem());
                          return Behaviors.empty();
                        }))
            .start();
    sim.runFor(ofSeconds(12));
    ring = get(sim.node("n1"), system -> StoreSettings.from(system.settings().config()).ring());
  }

  /** Reads a new key and then writes it, as applications do, without waiting for the result. */
  void write(SimulatedNode node, Level level) {
    String key = "k" + ++keys;
    node.call(
        "write",
        system -> {
          var store = Replication.get(system).coordinator();
          var asks = Asks.get(system);
          asks.<Store.Command, Store.GetReply>ask(
                  store, to -> new Store.Get(key, level, to), ofSeconds(5))
              .thenCompose(
                  read ->
                      asks.<Store.Command, Store.PutReply>ask(
                          store,
                          to -> new Store.Put(key, Bytes.of(key), VersionVector.EMPTY, level, to),
                          ofSeconds(5)))
              .thenAccept(
                  reply -> {
                    if (reply instanceof Store.Written written) {
                      acknowledged.add(new Write(level, written));
                    }
                  });
        });
  }

  /** Writes through n1 at a steady rate. */
  void write(int count, Duration interval, Level level) {
    for (int i = 0; i < count; i++) {
      write(sim.node("n1"), level);
      sim.runFor(interval);
    }
  }

  /** Returns the number of hints that the running nodes have ever stored. */
  long storedHints() {
    return running().stream()
        .flatMap(node -> ask(node, Hints.KEY, Hints.GetFigures::new).targets().stream())
        .mapToLong(Hints.TargetFigures::stored)
        .sum();
  }

  /** Returns the sum of the running nodes' metrics. */
  double waitingHints() {
    return running().stream()
        .flatMap(node -> get(node, it -> Monitoring.get(it).meters().all()).stream())
        .filter(series -> series.metric.name().equals("troupe.store.hints.waiting"))
        .map(series -> series.value())
        .reduce(Double::sum)
        .orElseThrow();
  }

  /** Asks each replica itself, since a client's read would repair it. */
  void assertRunningReplicasHaveAllWrites() {
    assertThat(acknowledged).isNotEmpty();
    for (Write write : List.copyOf(acknowledged)) {
      String key = write.reply().key();
      int partition = ring.partition(key);
      for (SimulatedNode node : running()) {
        if (ring.replicas(partition).contains(node.id())) {
          var fetched =
              (Replica.Fetched)
                  this.<Replica.Command, Replica.Reply>ask(
                      node, Replica.KEY, to -> new Replica.Fetch(1, partition, key, to, false, 0));
          assertThat(fetched.state().values())
              .as("%s on %s", write, node.id())
              .containsExactly(Content.of(Bytes.of(key)));
        }
      }
    }
  }

  List<SimulatedNode> running() {
    return sim.nodes().stream().filter(SimulatedNode::isUp).toList();
  }

  private <M, R> R ask(
      SimulatedNode node, ProtocolKey<M> protocol, Function<ActorRef<R>, M> request) {
    return await(
        node,
        system -> {
          var actor = node.discovery().peers(protocol).find(node.id()).orElseThrow();
          return Asks.get(system).ask(actor, request, ofSeconds(5));
        });
  }

  private <R> R get(SimulatedNode node, Function<ActorSystem<?>, R> query) {
    return await(node, system -> CompletableFuture.completedStage(query.apply(system)));
  }

  private <R> R await(SimulatedNode node, Function<ActorSystem<?>, CompletionStage<R>> query) {
    var results = new ArrayList<R>();
    node.call("query", system -> query.apply(system).thenAccept(results::add));
    sim.eventually(ofSeconds(5), "a reply", () -> !results.isEmpty());
    return results.getFirst();
  }

  @Override
  public void close() {
    sim.close();
  }
}
