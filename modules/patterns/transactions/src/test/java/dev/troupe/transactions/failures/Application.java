package dev.troupe.transactions.failures;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonProperty;
import dev.troupe.core.Wire;
import dev.troupe.core.monitoring.Monitoring;
import dev.troupe.core.node.NodeContext;
import dev.troupe.simulation.Check;
import dev.troupe.simulation.Simulation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.Props;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.internal.JournalFailureException;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.Effect;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.EventSourcedBehavior;

/** Customers who persist sales, and one outbox or view of those, with default settings. */
final class Application<T> implements AutoCloseable {

  /** While this is set, a sale of the item "new" cannot be deserialized. */
  static volatile boolean isOldBuild;

  record Sale(String item) implements Wire {
    @JsonCreator
    static Sale read(@JsonProperty("item") String item) {
      if (isOldBuild && item.equals("new")) {
        throw new IllegalArgumentException("unknown item");
      }
      return new Sale(item);
    }
  }

  static final class Customer extends EventSourcedBehavior<List<String>, Sale, Integer> {
    Customer(String name) {
      super(PersistenceId.ofUniqueId(name));
    }

    @Override
    public Integer emptyState() {
      return 0;
    }

    @Override
    public CommandHandler<List<String>, Sale, Integer> commandHandler() {
      return (count, items) -> Effect().persist(items.stream().map(Sale::new).toList());
    }

    @Override
    public EventHandler<Integer, Sale> eventHandler() {
      return (count, sale) -> count + 1;
    }

    @Override
    public Set<String> tagsFor(Sale sale) {
      return Set.of("sales");
    }
  }

  final Simulation sim;
  private final Map<String, ActorRef<List<String>>> customers = new TreeMap<>();
  private final Map<String, ActorSystem<?>> systems = new TreeMap<>();
  private Function<ActorSystem<?>, T> build;
  private T handle;

  Application(int nodes, Function<ActorSystem<?>, T> build) {
    this(nodes, "", build);
  }

  Application(int nodes, String settings, Function<ActorSystem<?>, T> build) {
    this.build = build;
    String cluster =
        """
        pekko.actor.provider = cluster
        pekko.persistence.journal.plugin = troupe.cluster-journal
        pekko.persistence.snapshot-store.plugin = troupe.cluster-snapshot-store
        troupe.voters = [n1, n2, n3]
        troupe.cluster-journal { nodes = [node-n1, node-n2, node-n3], groups = 1 }
        """;
    sim =
        Simulation.seeded(1)
            .withoutCheck(Check.READ_BACK)
            .allowFailure(JournalFailureException.class) // until the journal has a quorum
            .config(nodes == 1 ? "" : cluster)
            .config(settings)
            .nodes(nodes, this::node)
            .start();
    awaitStart();
  }

  private Behavior<Void> node(NodeContext node) {
    return Behaviors.setup(
        context -> {
          T started = build.apply(context.getSystem());
          systems.put(node.id().name(), context.getSystem());
          if (node.id().name().equals("n1")) {
            handle = started;
            customers.clear();
          }
          return Behaviors.empty();
        });
  }

  private void awaitStart() {
    sim.eventually(
        ofMinutes(1), "a cluster", () -> sim.nodes().size() == 1 || sim.cluster().isWhole());
    sim.runFor(ofSeconds(sim.nodes().size() == 1 ? 5 : 10));
  }

  /** Gracefully restarts one node after the other with this build. */
  void deploy(Function<ActorSystem<?>, T> other) {
    build = other;
    for (var node : sim.nodes()) {
      node.stop();
      sim.eventually(ofMinutes(1), "an exit", () -> !node.isUp());
      node.restart();
      awaitStart();
    }
  }

  void sell(String customer, String... items) {
    sell(customer, List.of(items));
    sim.runFor(ofSeconds(1));
  }

  void sell(String customer, List<String> items) {
    sim.node("n1")
        .call(
            "sell",
            system ->
                customers
                    .computeIfAbsent(
                        customer, it -> system.systemActorOf(new Customer(it), it, Props.empty()))
                    .tell(items));
  }

  /** Sells 10,000 good items in 20 s, and after every tenth a bad one for a customer of its own. */
  Duration medianLatency(boolean hasPoison, Map<String, Duration> completed) {
    var sold = new TreeMap<String, Duration>();
    for (int i = 0; i < 10_000; i++) {
      sold.put("good-" + i, sim.time());
      sell("regular-" + i % 100, List.of("good-" + i));
      if (i % 10 == 9) {
        if (hasPoison) {
          sell("other-" + i, List.of("bad-" + i / 10));
        }
        sim.runFor(ofMillis(20));
      }
    }
    sim.eventually(ofMinutes(1), "all good items", () -> completed.size() == sold.size());
    return sold.keySet().stream()
        .map(it -> completed.get(it).minus(sold.get(it)))
        .sorted()
        .toList()
        .get(5_000);
  }

  <R> R ask(Function<T, CompletionStage<R>> call) {
    var result = new ArrayList<CompletableFuture<R>>();
    sim.node("n1").call("ask", system -> result.add(call.apply(handle).toCompletableFuture()));
    sim.eventually(ofMinutes(1), "a reply", () -> !result.isEmpty() && result.getFirst().isDone());
    return result.getFirst().join();
  }

  /** Returns the sum of a metric over all nodes. */
  double metric(String name) {
    return systems.values().stream()
        .flatMap(it -> Monitoring.get(it).meters().all().stream())
        .filter(it -> it.metric.name().equals(name) && !Double.isNaN(it.value()))
        .mapToDouble(it -> it.value())
        .sum();
  }

  @Override
  public void close() {
    isOldBuild = false;
    sim.close();
  }
}
