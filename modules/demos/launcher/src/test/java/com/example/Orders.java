package com.example;

import dev.troupe.core.Wire;
import dev.troupe.core.extension.Troupe;
import dev.troupe.workload.Plan;
import dev.troupe.workload.Workload;
import java.time.Duration;
import java.util.List;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.sharding.typed.javadsl.ClusterSharding;
import org.apache.pekko.cluster.sharding.typed.javadsl.Entity;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityRef;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityTypeKey;
import org.apache.pekko.pattern.StatusReply;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.Effect;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.EventSourcedBehavior;

/**
 * Each turn places a new order, which is a sharded entity. An order is first reserved and then
 * paid, so a crash can leave it between the two. The setting {@code orders.mistake} plants a bug.
 */
final class Orders implements Workload<ClusterSharding> {
  /** Followed by a mistake, this kills a node while one of its orders is reserved. */
  static final String SCRIPT =
      """
      faults = [ { when = reserved, nth = 20, kill = there, for = 1s } ]
      settle = 60s
      settings.orders.mistake =\s""";

  private static final EntityTypeKey<Command> KEY = EntityTypeKey.create(Command.class, "order");
  private static final Duration PAYMENT_TIME = Duration.ofMillis(500);
  private static final Duration TIMEOUT = Duration.ofSeconds(3);

  enum State {
    NEW,
    RESERVED,
    PAID
  }

  sealed interface Command extends Wire {}

  record Place(ActorRef<StatusReply<Boolean>> replyTo) implements Command {}

  record Pay(ActorRef<StatusReply<Boolean>> replyTo) implements Command {}

  record IsPaid(ActorRef<StatusReply<Boolean>> replyTo) implements Command {}

  record Became(State state) implements Wire {}

  private static final class Order extends EventSourcedBehavior<Command, Became, State> {
    private final ActorContext<Command> context;
    private final String mistake;

    Order(ActorContext<Command> context, String id) {
      super(PersistenceId.of(KEY.name(), id));
      this.context = context;
      this.mistake = context.getSystem().settings().config().getString("orders.mistake");
    }

    @Override
    public State emptyState() {
      return State.NEW;
    }

    @Override
    public EventHandler<State, Became> eventHandler() {
      return (_, event) -> event.state;
    }

    @Override
    public CommandHandler<Command, Became, State> commandHandler() {
      return (state, command) ->
          switch (command) {
            case Place(var replyTo) when state == State.NEW -> reserve(replyTo);
            case Place(var replyTo) -> placeAgain(replyTo);
            case Pay(var replyTo) -> pay(replyTo);
            case IsPaid(var replyTo) ->
                Effect().reply(replyTo, StatusReply.success(state == State.PAID));
          };
    }

    private Effect<Became, State> reserve(ActorRef<StatusReply<Boolean>> replyTo) {
      return Effect()
          .persist(new Became(State.RESERVED))
          .thenRun(
              () -> {
                Troupe.get(context.getSystem()).node().trace().emit("reserved");
                context.scheduleOnce(PAYMENT_TIME, context.getSelf(), new Pay(replyTo));
              });
    }

    private Effect<Became, State> placeAgain(ActorRef<StatusReply<Boolean>> replyTo) {
      return switch (mistake) {
        case "locked" -> Effect().reply(replyTo, StatusReply.error("a payment is in progress"));
        case "silent" -> Effect().none();
        case "throws" -> throw new IllegalStateException("this order exists");
        default -> pay(replyTo);
      };
    }

    private Effect<Became, State> pay(ActorRef<StatusReply<Boolean>> replyTo) {
      return Effect()
          .persist(new Became(State.PAID))
          .thenReply(replyTo, _ -> StatusReply.success(true));
    }
  }

  @Override
  public String configResource() {
    return "mirror.conf";
  }

  @Override
  public ClusterSharding start(ActorContext<?> guardian) {
    var sharding = ClusterSharding.get(guardian.getSystem());
    sharding.init(
        Entity.of(KEY, it -> Behaviors.setup(context -> new Order(context, it.getEntityId()))));
    return sharding;
  }

  private static EntityRef<Command> order(ClusterSharding sharding, String id) {
    return sharding.entityRefFor(KEY, id);
  }

  @Override
  public void define(Plan<ClusterSharding> plan) {
    var place =
        plan.operation(
            "place",
            String.class,
            (sharding, id) -> order(sharding, id).<Boolean>askWithStatus(Place::new, TIMEOUT));
    var isPaid =
        plan.operation(
            "is-paid",
            String.class,
            Boolean.class,
            (sharding, id) -> order(sharding, id).<Boolean>askWithStatus(IsPaid::new, TIMEOUT));
    plan.clients(client -> client.call(place, "o" + client.turn()));
    plan.audit(isPaid, _ -> List.of("never-placed"));
    plan.expect(
        "nothing-invented",
        run -> run.audited(isPaid).forEach(it -> run.check(!it.result(), "%s", it)));
  }
}
