package dev.troupe.simulation.cluster;

import dev.troupe.core.Wire;
import dev.troupe.core.node.NodeContext;
import dev.troupe.simulation.Nemesis;
import dev.troupe.simulation.SimulatedNode;
import dev.troupe.simulation.Simulation;
import dev.troupe.simulation.SimulationBuilder;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.sharding.typed.javadsl.ClusterSharding;
import org.apache.pekko.cluster.sharding.typed.javadsl.Entity;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityTypeKey;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.internal.JournalFailureException;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.EventSourcedBehavior;
import org.apache.pekko.persistence.typed.javadsl.RetentionCriteria;

/** An ordinary sharded, event-sourced application, and its clients. */
public final class Shop {

  static final String RESOLVER =
      "pekko.cluster.downing-provider-class = org.apache.pekko.cluster.sbr.SplitBrainResolverProvider";

  static final String WATCHDOG = "troupe.cluster.watchdog = on";

  /** A static quorum for five nodes. */
  static final String QUORUM =
      """
      pekko.cluster.min-nr-of-members = 3
      pekko.cluster.split-brain-resolver.active-strategy = static-quorum
      pekko.cluster.split-brain-resolver.static-quorum.quorum-size = 3
      """;

  /**
   * All five nodes are seeds, so the first does not form a new cluster when two others are down.
   */
  private static final String SEEDS =
      IntStream.rangeClosed(1, 5)
          .mapToObj("\"pekko://simulation@node-n%d:25520\""::formatted)
          .collect(Collectors.joining(",", "pekko.cluster.seed-nodes = [", "]"));

  /** A shard whose node dies during a handoff waits for sharding's handoff-timeout. */
  private static final Duration HANDED_OVER = Duration.ofSeconds(60 + 30);

  static final EntityTypeKey<Add> CART = EntityTypeKey.create(Add.class, "cart");

  record Add(int pieces, ActorRef<Content> replyTo) implements Wire {}

  record Added(int pieces) implements Wire {}

  record Content(String cart, int pieces, String node) implements Wire {}

  static final class Cart extends EventSourcedBehavior<Add, Added, Integer> {
    private final String id;
    private final String node;
    private final boolean confirmsTooEarly;

    Cart(String id, String node) {
      this(id, node, false);
    }

    Cart(String id, String node, boolean confirmsTooEarly) {
      super(PersistenceId.of("cart", id));
      this.id = id;
      this.node = node;
      this.confirmsTooEarly = confirmsTooEarly;
    }

    @Override
    public Integer emptyState() {
      return 0;
    }

    @Override
    public CommandHandler<Add, Added, Integer> commandHandler() {
      return (state, add) -> {
        if (confirmsTooEarly) {
          add.replyTo().tell(new Content(id, state + add.pieces(), node));
        }
        return Effect()
            .persist(new Added(add.pieces()))
            .thenReply(add.replyTo(), pieces -> new Content(id, pieces, node));
      };
    }

    @Override
    public EventHandler<Integer, Added> eventHandler() {
      return (pieces, added) -> pieces + added.pieces();
    }

    @Override
    public RetentionCriteria retentionCriteria() {
      return RetentionCriteria.snapshotEvery(10, 2).withDeleteEventsOnSnapshot();
    }
  }

  /** The latest acknowledged content of each cart, with the node that replied. */
  final Map<String, Content> heard = new TreeMap<>();

  private int hearings;
  private int checked;

  boolean confirmsTooEarly;

  /** Called when a node has exited on its own. */
  Consumer<SimulatedNode> onExit = node -> {};

  Behavior<?> guardian(NodeContext node) {
    return Behaviors.setup(
        context -> {
          String name = node.id().name();
          ClusterSharding.get(context.getSystem())
              .init(
                  Entity.of(
                      CART, entity -> new Cart(entity.getEntityId(), name, confirmsTooEarly)));
          return Behaviors.receive(Object.class)
              .onMessage(
                  String.class,
                  cart -> {
                    ClusterSharding.get(context.getSystem())
                        .entityRefFor(CART, cart)
                        .tell(new Add(1, context.getSelf().narrow()));
                    return Behaviors.same();
                  })
              .onMessage(
                  Content.class,
                  content -> {
                    hearings++;
                    heard.merge(content.cart(), content, (a, b) -> a.pieces() > b.pieces() ? a : b);
                    return Behaviors.same();
                  })
              .build();
        });
  }

  /** A downed node exits and is restarted, as by an orchestrator. */
  public SimulationBuilder nodes(long seed, int count) {
    return Simulation.seeded(seed)
        .nodes(count, this::guardian)
        .config("pekko.actor.provider = cluster")
        .config(RESOLVER)
        .allowFailure(JournalFailureException.class) // writes of a cart that has moved are rejected
        .onExit((node, why) -> onExit.accept(node));
  }

  /** Adds an item to each of ten carts in turn, five times a second. */
  public void serve(Simulation sim, int times) {
    for (int i = 0; i < times; i++) {
      String cart = "c" + i % 10;
      var node = sim.nodes().get(i % sim.nodes().size());
      sim.after(Duration.ofMillis(200L * i), () -> node.tell(cart));
    }
  }

  public static void awaitWholeCluster(Simulation sim) {
    sim.eventually(Duration.ofMinutes(1), "the cluster is whole", sim.cluster()::isWhole);
  }

  /** Returns how many carts have acknowledged an item. */
  public int carts() {
    return heard.size();
  }

  /** Returns the carts that acknowledged more items than were stored. */
  List<Content> lost(Simulation sim) {
    return heard.values().stream()
        .filter(content -> content.pieces() > written(sim, content.cart()))
        .toList();
  }

  /** An invariant that queries the database only after a new acknowledgement. */
  boolean nothingIsLost(Simulation sim) {
    boolean isNew = checked < hearings;
    checked = hearings;
    return !isNew || lost(sim).isEmpty();
  }

  private static int written(Simulation sim, String cart) {
    return sim.database().events("cart|" + cart).stream()
        .mapToInt(event -> ((Added) event).pieces())
        .sum();
  }

  /**
   * Runs the shop under all cluster faults for this long. No cart may lose an acknowledged item,
   * and all carts must be served again at the end.
   *
   * @return the trace's hash
   */
  public static String runWithFaults(long seed, Duration time) {
    var shop = new Shop();
    try (var sim = shop.nodes(seed, 5).config(QUORUM).config(SEEDS).config(WATCHDOG).start()) {
      shop.onExit = node -> sim.after(Duration.ofSeconds(5), node::restart);
      awaitWholeCluster(sim);
      sim.always("no acknowledged item is lost", () -> shop.nothingIsLost(sim));
      sim.nemesis(Nemesis.cluster().every(time.dividedBy(3)).until(time));
      shop.serve(sim, (int) time.toSeconds() * 5);
      sim.runFor(time.plusSeconds(40));
      awaitWholeCluster(sim);
      var before = new TreeMap<>(shop.heard);
      shop.serve(sim, 150); // delivery is at most once, so one message may be lost
      sim.eventually(HANDED_OVER, "all are served", () -> shop.hasMoreThan(before));
      return sim.trace().hash();
    }
  }

  private boolean hasMoreThan(Map<String, Content> before) {
    return before.values().stream().allMatch(it -> heard.get(it.cart()).pieces() > it.pieces());
  }
}
