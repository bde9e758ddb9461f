package dev.troupe.cli.packetloss;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Extension;
import org.apache.pekko.actor.typed.ExtensionId;
import org.apache.pekko.cluster.sharding.typed.javadsl.ClusterSharding;
import org.apache.pekko.cluster.sharding.typed.javadsl.Entity;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityTypeKey;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.EventSourcedBehavior;

/**
 * Adds sharded entities to the shop, which print the time of each write. Unlike orders, they do not
 * wait for a saga's backoff. On Linux, all processes share the clock of {@code System.nanoTime}.
 */
public final class Counters extends ExtensionId<Extension> {

  static final int COUNT = 9;

  private static final Duration INTERVAL = Duration.ofMillis(100);
  private static final EntityTypeKey<Integer> KEY = EntityTypeKey.create(Integer.class, "counter");
  private static final Counters INSTANCE = new Counters();

  /** Called by Pekko. */
  public static Counters getInstance() {
    return INSTANCE;
  }

  @Override
  public Extension createExtension(ActorSystem<?> system) {
    var sharding = ClusterSharding.get(system);
    sharding.init(Entity.of(KEY, it -> new Counter(it.getEntityId())));
    var turn = new AtomicInteger();
    Runnable increment =
        () -> sharding.entityRefFor(KEY, String.valueOf(turn.getAndIncrement() % COUNT)).tell(1);
    system
        .scheduler()
        .scheduleWithFixedDelay(INTERVAL, INTERVAL, increment, system.executionContext());
    return new Extension() {};
  }

  private static final class Counter extends EventSourcedBehavior<Integer, Integer, Integer> {
    Counter(String id) {
      super(PersistenceId.ofUniqueId("counter-" + id));
    }

    @Override
    public Integer emptyState() {
      return 0;
    }

    @Override
    public CommandHandler<Integer, Integer, Integer> commandHandler() {
      return (sum, amount) ->
          Effect()
              .persist(amount)
              .thenRun(
                  () ->
                      System.out.println(persistenceId().id() + " wrote at " + System.nanoTime()));
    }

    @Override
    public EventHandler<Integer, Integer> eventHandler() {
      return Integer::sum;
    }
  }
}
