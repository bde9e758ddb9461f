package dev.troupe.transactions.saga;

import dev.troupe.core.Wire;
import dev.troupe.core.idempotent.RequestKey;
import dev.troupe.transactions.placement.Partitions;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.IntPredicate;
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

  /**
   * A start from a handle, on its way to a host.
   *
   * @param awaits whether it becomes a {@link Run}
   */
  public record Begin(Saga.Start start, Choice choice, boolean awaits) implements Wire {}

  static RequestKey idOf(Saga.Input command) {
    return switch (command) {
      case Intervention it -> it.id();
      case Run it -> it.start().id();
      case Remedies.GetRemedies it -> it.id();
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
              .tell(new Shards.Use(this::shardsAfter, owners, it -> report.accept(it.all())));
          return new Shards(host.id(), context);
        });
  }

  /** A definition keeps several shards, because each request would still have to visit them. */
  private int shardsAfter(List<Integer> earlier) {
    boolean mayBeSingle = earlier.isEmpty() || earlier.getLast() == 1;
    return mayBeSingle && preference().isPresent() ? 1 : settings.shards();
  }

  @Override
  public Behavior<?> partition(int index) {
    return SagaShard.create(spec(index));
  }

  /** A shard that is or was the only one has the limits of all, whatever this node's placement. */
  private SagaShard.Spec spec(int index) {
    int shares = index == 0 && host.partitions().layout().contains(1) ? settings.shards() : 1;
    return new SagaShard.Spec(
        host.withLimitsOf(shares), settings.withLimitsOf(shares), definitions, index);
  }

  @Override
  public Optional<IntPredicate> preference() {
    return host.placement()
        .followedLeadership()
        .map(it -> index -> it.isStableLeaderOf(spec(index).id().id()));
  }

  /** A shard limits its own wait for calls. Its last writes may have to outlast an election. */
  @Override
  public Duration drainTimeout() {
    return Duration.ofSeconds(20);
  }

  @Override
  public Behavior<Partitions.ForCatalog> catalog() {
    return DefinitionCatalog.create(host);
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
    Partitions partitions = host.partitions();
    switch (message) {
      case DefinitionCatalog.Consult it ->
          partitions.tellCatalog(new DefinitionCatalog.Forwarded(it));
      case ShardReports.Request it -> partitions.tell(it);
      case Saga.ListSagas query ->
          context.watch(
              context.spawnAnonymous(
                  ListAggregator.create(
                      Collections.max(partitions.layout()),
                      (each, shard) -> send(shard, each, Optional.empty()),
                      query)));
      case Begin it ->
          send(it.awaits() ? new Run(it.start()) : it.start(), Optional.of(it.choice()));
      default -> send((Saga.Input) message, Optional.empty());
    }
  }

  private void send(Saga.Input command, Optional<Choice> choice) {
    send(shardsOf(command, host.partitions().layout()).getFirst(), command, choice);
  }

  private void send(int shard, Saga.Input command, Optional<Choice> choice) {
    int layouts = host.partitions().layout().size();
    host.partitions().tell(new SagaShard.ToShard(shard, layouts, command, choice));
  }
}
