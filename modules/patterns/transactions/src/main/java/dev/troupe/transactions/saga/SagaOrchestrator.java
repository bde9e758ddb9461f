package dev.troupe.transactions.saga;

import dev.troupe.core.actor.Actors;
import dev.troupe.core.idempotent.RequestKey;
import dev.troupe.core.node.NodeContext;
import dev.troupe.transactions.saga.Saga.Command;
import dev.troupe.transactions.saga.Saga.ListSagas;
import dev.troupe.transactions.saga.SagaShard.Message;
import java.util.ArrayList;
import java.util.List;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.ChildFailed;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apiguardian.api.API;

/**
 * Runs the sagas of a node. It routes each command to the shard of its saga, and fails if a shard
 * fails.
 *
 * <p>{@code troupe.saga.owners} maps each participant to its owner node. A client retries {@code
 * Start} until it gets a reply, and then sends {@code AwaitEnd}. If the orchestrator stops, its
 * node must stop too.
 *
 * <p><b>Failover.</b> An owner's name can be a logical one, which a {@code ShardedDaemonProcess}
 * runs on one node and restarts on another. That node must be able to read the events, so use the
 * cluster journal or a database. The cluster journal fences an owner that was replaced, so no step
 * runs twice. An owner can also run an outbox.
 *
 * <p><b>Versions.</b> To deploy a new version, pass both with {@code Definitions.of(v1, v2)}, and
 * restart the nodes in any order. Unlike in the extension, a node always starts its newest version,
 * and the journal does not record the versions. The function that builds a step's request runs in
 * an actor, so it must not block.
 */
public final class SagaOrchestrator {

  /** A {@link ListAggregator} has stopped. If it failed, its client times out and asks again. */
  private record AggregatorStopped() {}

  private SagaOrchestrator() {}

  /**
   * Creates the orchestrator of this node, which announces itself under {@link Saga#KEY}.
   *
   * @throws dev.troupe.core.settings.SettingsException if {@code troupe.saga.owners} has no node
   *     for a participant
   */
  public static Behavior<Command> create(
      NodeContext node, SagaSettings settings, Definitions definitions) {
    return create(node, settings, definitions, new SagaHomes(List.of(List.of(node.id()))));
  }

  /**
   * Creates one of several orchestrators whose list has changed over time. With a single list it
   * forwards nothing. The actor fails if {@code homes} lacks a list that it has used before.
   */
  public static Behavior<Command> create(
      NodeContext node, SagaSettings settings, Definitions definitions, SagaHomes homes) {
    definitions.participants().forEach(settings::home);
    return Behaviors.<Object>setup(
            context -> {
              var stored = Behaviors.<Shards.Use>setup(it -> new Shards(node.id(), it));
              var shards = Actors.spawnWatched(context, stored, "shards");
              shards.tell(
                  new Shards.Use(earlier -> settings.shards(), homes, context.getSelf()::tell));
              return Behaviors.receive(Object.class)
                  .onMessage(
                      Shards.Layout.class,
                      layout -> open(node, settings, definitions, homes, layout))
                  .onSignal(ChildFailed.class, Actors::failWith)
                  .build();
            })
        .narrow();
  }

  private static Behavior<Object> open(
      NodeContext node,
      SagaSettings settings,
      Definitions definitions,
      SagaHomes homes,
      Shards.Layout layout) {
    return Behaviors.setup(
        context -> {
          List<ActorRef<Message>> shardActors = new ArrayList<>();
          for (int shard = 0; shard < layout.shardCount(); shard++) {
            var child = SagaShard.create(new SagaShard.Spec(node, settings, definitions, shard));
            shardActors.add(Actors.spawnWatched(context, child, "keeper-" + shard));
          }
          var router = new Router(context, node, homes, layout, shardActors);
          node.discovery().announce(Saga.KEY, context.getSelf().narrow());
          return Behaviors.receive(Object.class)
              .onMessage(AggregatorStopped.class, listed -> Behaviors.same())
              .onMessage(
                  Command.class,
                  command -> {
                    switch (command) {
                      case Saga.OfOne c -> router.route(c);
                      case ListSagas c ->
                          context.watchWith(
                              context.spawnAnonymous(router.list(c)), new AggregatorStopped());
                    }
                    return Behaviors.same();
                  })
              .onSignal(ChildFailed.class, Actors::failWith)
              .build();
        });
  }

  /** Locates stored sagas, so it must give the same result on every JVM and in every release. */
  @API(status = API.Status.INTERNAL)
  public static int shard(RequestKey saga, int shards) {
    long mixed = (saga.client().hashCode() * 31L + saga.sequence()) * 0x9E3779B97F4A7C15L;
    return Math.floorMod((int) (mixed >>> 32), shards);
  }
}
