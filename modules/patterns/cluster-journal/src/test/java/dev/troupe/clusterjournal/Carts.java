package dev.troupe.clusterjournal;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.core.Wire;
import dev.troupe.simulation.SimulatedNode;
import dev.troupe.simulation.Simulation;
import dev.troupe.simulation.SimulationBuilder;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.sharding.typed.javadsl.ClusterSharding;
import org.apache.pekko.cluster.sharding.typed.javadsl.Entity;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityTypeKey;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.RecoveryCompleted;
import org.apache.pekko.persistence.typed.internal.JournalFailureException;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.EventSourcedBehavior;
import org.apache.pekko.persistence.typed.javadsl.RetentionCriteria;
import org.apache.pekko.persistence.typed.javadsl.SignalHandler;

/** Ordinary sharded carts on five nodes that use the cluster journal. */
final class Carts {

  static final EntityTypeKey<Add> CART = EntityTypeKey.create(Add.class, "cart");

  record Add(int pieces, ActorRef<Content> replyTo) implements Wire {}

  record Added(int pieces) implements Wire {}

  record Content(String cart, int pieces) implements Wire {}

  private final class Cart extends EventSourcedBehavior<Add, Added, Integer> {
    private final ActorContext<Add> context;
    private final String id;

    Cart(ActorContext<Add> context, String id) {
      super(PersistenceId.of("cart", id));
      this.context = context;
      this.id = id;
    }

    private long token() {
      return FencingToken.of(context, persistenceId());
    }

    @Override
    public SignalHandler<Integer> signalHandler() {
      return newSignalHandlerBuilder()
          .onSignal(RecoveryCompleted.instance(), state -> tokens.merge(id, token(), Math::max))
          .build();
    }

    @Override
    public Integer emptyState() {
      return 0;
    }

    @Override
    public CommandHandler<Add, Added, Integer> commandHandler() {
      return (state, add) -> {
        boolean isReplaced = token() < tokens.get(id);
        replacedWriters += isReplaced ? 1 : 0;
        return Effect()
            .persist(new Added(add.pieces()))
            .thenRun(() -> replacedWritesAccepted += isReplaced ? 1 : 0)
            .thenReply(add.replyTo(), pieces -> new Content(id, pieces));
      };
    }

    @Override
    public EventHandler<Integer, Added> eventHandler() {
      return (pieces, added) -> pieces + added.pieces();
    }

    @Override
    public RetentionCriteria retentionCriteria() {
      var snapshots = RetentionCriteria.snapshotEvery(10, 2);
      return keepsEvents ? snapshots : snapshots.withDeleteEventsOnSnapshot();
    }
  }

  /** The highest item count that each cart has acknowledged. */
  final Map<String, Integer> heard = new TreeMap<>();

  /** The number of acknowledged items. */
  int answers;

  /** A cart that acknowledges the same count twice has lost an item in between. */
  private final List<Content> told = new ArrayList<>();

  /** The highest fencing token with which each cart has recovered. */
  private final Map<String, Long> tokens = new TreeMap<>();

  /** How often a cart has tried to write after its successor had recovered. */
  int replacedWriters;

  private int replacedWritesAccepted;
  private boolean keepsEvents;

  Carts keepingEvents() {
    keepsEvents = true;
    return this;
  }

  Behavior<?> guardian() {
    return Behaviors.setup(
        context -> {
          var sharding = ClusterSharding.get(context.getSystem());
          sharding.init(
              Entity.of(CART, entity -> Behaviors.setup(it -> new Cart(it, entity.getEntityId()))));
          return Behaviors.receive(Object.class)
              .onMessage(
                  String.class,
                  cart -> {
                    sharding.entityRefFor(CART, cart).tell(new Add(1, context.getSelf().narrow()));
                    return Behaviors.same();
                  })
              .onMessage(
                  Content.class,
                  content -> {
                    answers++;
                    told.add(content);
                    heard.merge(content.cart(), content.pieces(), Math::max);
                    return Behaviors.same();
                  })
              .build();
        });
  }

  /** Returns nodes that include {@code troupe-failover.conf}. The first ones store the journal. */
  SimulationBuilder withFailover(long seed, int nodes, int voters) {
    return Simulation.seeded(seed)
        .nodes(nodes, node -> guardian())
        .config(
            """
            include required(classpath("troupe-failover.conf"))
            pekko.actor.provider = cluster
            pekko.persistence.journal.plugin = troupe.cluster-journal
            pekko.persistence.snapshot-store.plugin = troupe.cluster-snapshot-store
            troupe.cluster-journal { nodes = [%s], groups = 2, snapshot-every = 4KiB }
            """
                .formatted(each(voters, "node-n%d")))
        .allowFailure(JournalFailureException.class);
  }

  /** Returns nodes with Pekko's split brain resolver and its default timeouts. */
  SimulationBuilder world(long seed, int nodes) {
    int quorum = nodes / 2 + 1;
    return Simulation.seeded(seed)
        .nodes(nodes, node -> guardian())
        .config(
            """
            pekko.actor.provider = cluster
            troupe.cluster.watchdog = on
            pekko.cluster.downing-provider-class = org.apache.pekko.cluster.sbr.SplitBrainResolverProvider
            pekko.cluster.seed-nodes = [%3$s]
            pekko.cluster.min-nr-of-members = %1$d
            pekko.cluster.split-brain-resolver { active-strategy = static-quorum, static-quorum.quorum-size = %1$d }
            pekko.persistence.journal.plugin = troupe.cluster-journal
            pekko.persistence.snapshot-store.plugin = troupe.cluster-snapshot-store
            troupe.replicated-log { heartbeat-interval = 500ms, min-election-timeout = 2s, max-election-timeout = 4s, lease = 1800ms }
            troupe.cluster-journal { nodes = [%2$s], groups = 2, snapshot-every = 4KiB }
            """
                .formatted(
                    quorum,
                    each(nodes, "node-n%d"),
                    each(nodes, "\"pekko://simulation@node-n%d:25520\"")))
        .allowFailure(JournalFailureException.class);
  }

  private static String each(int nodes, String form) {
    return IntStream.rangeClosed(1, nodes)
        .mapToObj(form::formatted)
        .collect(Collectors.joining(", "));
  }

  /**
   * Adds five items a second, to ten carts in turn. Requests rotate over the nodes, because a node
   * may be left out when the cluster forms again.
   */
  void fill(Simulation sim, Duration time) {
    for (int i = 0; i < time.toMillis() / 200; i++) {
      String cart = i % 10 + "-cart"; // in all quarters of the slices
      SimulatedNode node = sim.nodes().get((i + i / 10) % sim.nodes().size());
      sim.after(Duration.ofMillis(200L * i), () -> node.tell(cart));
    }
  }

  void addToAll(SimulatedNode via) {
    IntStream.range(0, 10).forEach(i -> via.tell(i + "-cart"));
  }

  /** Retries every 100 ms, and returns the time until each cart has acknowledged another item. */
  Duration timeUntilAllAccept(Simulation sim, SimulatedNode via) {
    var before = new TreeMap<>(heard);
    Duration start = sim.time();
    while (!before.isEmpty()) {
      assertThat(sim.time().minus(start))
          .as("wait for %s", before)
          .isLessThan(Duration.ofMinutes(1));
      before.keySet().forEach(via::tell);
      sim.runFor(Duration.ofMillis(100));
      before.entrySet().removeIf(it -> heard.get(it.getKey()) > it.getValue());
    }
    return sim.time().minus(start);
  }

  /** Asserts that each cart accepts more items, and has never lost an acknowledged one. */
  void assertNothingLost(Simulation sim) {
    var before = new TreeMap<>(heard);
    fill(sim, Duration.ofSeconds(10));
    sim.runFor(Duration.ofSeconds(30));
    assertThat(told).doesNotHaveDuplicates();
    assertThat(replacedWritesAccepted).as("accepted writes of replaced carts").isZero();
    assertThat(before).hasSize(10);
    before.forEach((cart, pieces) -> assertThat(heard.get(cart)).isGreaterThan(pieces));
  }
}
