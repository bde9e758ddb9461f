package dev.troupe.transactions.saga;

import dev.troupe.core.idempotent.RequestKey;
import dev.troupe.transactions.placement.Partitions;
import java.util.Collections;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.ObjIntConsumer;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apiguardian.api.API;

/** The orchestrator of the {@code Transactions} extension, whose shards run on several nodes. */
@API(status = API.Status.INTERNAL)
public record SpreadOrchestrator(SagaHost host, SagaSettings settings, Definitions definitions)
    implements Partitions.Work {

  /** A start that, if it is new, is answered as {@link Saga.AwaitEnd} is. It saves a round trip. */
  public record Run(Saga.Start start) implements Saga.Input {}

  static RequestKey idOf(Saga.Input command) {
    return switch (command) {
      case Intervention it -> it.id();
      case Run it -> it.start().id();
      case Saga.OfOne it -> it.id();
      case Saga.ListSagas it -> throw new IllegalArgumentException("a list has no saga id");
    };
  }

  static List<Integer> shardsOf(Saga.Input command, List<Integer> layout) {
    return new Shards.Layout(layout, List.of()).of(idOf(command));
  }

  @Override
  public Behavior<?> layout(Consumer<List<Integer>> report) {
    return Behaviors.<Shards.Use>setup(
        context -> {
          var owners = new SagaHomes(List.of(List.of(host.id())));
          context
              .getSelf()
              .tell(new Shards.Use(settings.shards(), owners, it -> report.accept(it.all())));
          return new Shards(host.id(), context);
        });
  }

  @Override
  public Behavior<?> partition(int index) {
    return SagaShard.create(new SagaShard.Spec(host, settings, definitions, index));
  }

  /** A shard has timers. */
  @Override
  public boolean isLazy() {
    return false;
  }

  @Override
  public Object drain(Runnable drained) {
    return new SagaShard.Drain(drained);
  }

  @Override
  public void route(ActorContext<?> context, Object message) {
    List<Integer> layout = host.partitions().layout();
    ObjIntConsumer<Saga.Input> send =
        (command, shard) ->
            host.partitions().tell(new SagaShard.ToShard(shard, layout.size(), command));
    if (message instanceof Saga.ListSagas query) {
      context.watch(
          context.spawnAnonymous(
              ListAggregator.create(Collections.max(layout), send::accept, query)));
    } else {
      send.accept((Saga.Input) message, shardsOf((Saga.Input) message, layout).getFirst());
    }
  }
}
