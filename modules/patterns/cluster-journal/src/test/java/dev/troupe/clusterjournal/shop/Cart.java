package dev.troupe.clusterjournal.shop;

import dev.troupe.core.Wire;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.SupervisorStrategy;
import org.apache.pekko.cluster.sharding.typed.javadsl.ClusterSharding;
import org.apache.pekko.cluster.sharding.typed.javadsl.Entity;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityTypeKey;
import org.apache.pekko.persistence.query.EventEnvelope;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.EventSourcedBehavior;
import org.apache.pekko.persistence.typed.javadsl.RetentionCriteria;

/** A sharded shopping cart with snapshots and tags. It knows nothing of its journal. */
final class Cart extends EventSourcedBehavior<Cart.Request, Change, Content> {

  static final List<String> TAGS = List.of("carts-0", "carts-1");

  private static final EntityTypeKey<Request> KEY = EntityTypeKey.create(Request.class, "cart");

  record Request(Change change, ActorRef<Content> replyTo) implements Wire {}

  static void start(ActorSystem<?> system) {
    ClusterSharding.get(system).init(Entity.of(KEY, entity -> new Cart(entity.getEntityId())));
  }

  /** The reply is the cart's content afterwards, even if it rejects the change. */
  static CompletionStage<Content> ask(ActorSystem<?> system, String cart, Change change) {
    return ClusterSharding.get(system)
        .entityRefFor(KEY, cart)
        .ask(replyTo -> new Request(change, replyTo), Duration.ofMinutes(1));
  }

  static PersistenceId id(String cart) {
    return PersistenceId.of(KEY.name(), cart);
  }

  static Change change(EventEnvelope envelope) {
    return (Change) envelope.event();
  }

  private Cart(String name) {
    super(
        id(name),
        SupervisorStrategy.restartWithBackoff(Duration.ofMillis(500), Duration.ofSeconds(4), 0.2));
  }

  @Override
  public Content emptyState() {
    return Content.EMPTY;
  }

  @Override
  public CommandHandler<Request, Change, Content> commandHandler() {
    return (content, request) ->
        content.allows(request.change())
            ? Effect().persist(request.change()).thenReply(request.replyTo(), after -> after)
            : Effect().reply(request.replyTo(), content);
  }

  @Override
  public EventHandler<Content, Change> eventHandler() {
    return Content::after;
  }

  @Override
  public Set<String> tagsFor(Change change) {
    return Set.of(TAGS.get(Math.floorMod(persistenceId().id().hashCode(), TAGS.size())));
  }

  @Override
  public RetentionCriteria retentionCriteria() {
    return RetentionCriteria.snapshotEvery(20, 2);
  }
}
