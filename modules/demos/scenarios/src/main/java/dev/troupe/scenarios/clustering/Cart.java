package dev.troupe.scenarios.clustering;

import dev.troupe.core.Wire;
import dev.troupe.core.node.NodeContext;
import dev.troupe.scenarios.clustering.Counter.Add;
import dev.troupe.scenarios.clustering.Counter.Message;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.BackoffSupervisorStrategy;
import org.apache.pekko.actor.typed.SupervisorStrategy;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.sharding.typed.javadsl.ClusterSharding;
import org.apache.pekko.cluster.sharding.typed.javadsl.Entity;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.EventSourcedBehavior;

/** A sharded, event-sourced entity that counts the items in a cart. */
final class Cart extends EventSourcedBehavior<Message, Cart.Added, Long> {

  private static final int CARTS = 6;

  static final List<String> NAMES =
      IntStream.rangeClosed(1, CARTS).mapToObj(number -> "cart-" + number).toList();

  /** After a failed write, the cart restarts and recovers to learn the outcome. */
  private static final BackoffSupervisorStrategy AGAIN =
      SupervisorStrategy.restartWithBackoff(Duration.ofMillis(500), Duration.ofSeconds(5), 0.1)
          .withLoggingEnabled(false);

  record Added(long pieces) implements Wire {}

  private final NodeContext node;
  private final String name;
  private final String journal;
  private final long since;

  /**
   * @param journal the id of the journal plugin
   */
  static void start(ActorSystem<?> system, NodeContext node, String journal) {
    ClusterSharding.get(system)
        .init(
            Entity.of(
                Counter.KEY,
                entity ->
                    Behaviors.setup(context -> new Cart(node, entity.getEntityId(), journal))));
  }

  private Cart(NodeContext node, String name, String journal) {
    super(PersistenceId.of("cart", name), AGAIN);
    this.node = node;
    this.name = name;
    this.journal = journal;
    this.since = node.monotonic().nanos();
  }

  @Override
  public String journalPluginId() {
    return journal;
  }

  /** The default stash drops messages when it overflows. */
  @Override
  public Optional<Integer> stashCapacity() {
    return Optional.of(Integer.MAX_VALUE);
  }

  @Override
  public Long emptyState() {
    return 0L;
  }

  @Override
  public CommandHandler<Message, Added, Long> commandHandler() {
    return (before, message) -> {
      var add = (Add) message;
      return Effect()
          .persist(new Added(1))
          .thenRun(pieces -> node.trace().emit("signed", "of", name, "since", since))
          .thenReply(add.replyTo(), pieces -> new Counter.Added(name, add.begun(), pieces));
    };
  }

  @Override
  public EventHandler<Long, Added> eventHandler() {
    return (pieces, added) -> pieces + added.pieces();
  }
}
