package dev.troupe.transactions.saga;

import dev.troupe.core.idempotent.RequestKey;
import dev.troupe.core.node.NodeId;
import dev.troupe.core.retention.PersistentActor;
import dev.troupe.core.settings.SettingsException;
import java.util.Collections;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.ToIntFunction;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.Effect;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;

/**
 * Persists every number of shards and every list of owner nodes that a node has used. A saga stays
 * where it started and is looked up under all of them. Otherwise it would stall, or a duplicate
 * start would run it twice.
 */
final class Shards extends PersistentActor<Shards.Use, ShardsSet, Shards.Layout> {

  /**
   * Sets the layout for new sagas. Answered when that is persisted.
   *
   * @param shards returns their number, given the numbers used so far
   */
  record Use(ToIntFunction<List<Integer>> shards, SagaHomes owners, Consumer<Layout> report) {}

  /**
   * @param all the numbers of shards; the last is the current one
   * @param owners the lists of owners; empty while there is only one
   */
  record Layout(List<Integer> all, List<List<NodeId>> owners) {

    Layout with(ShardsSet next) {
      var former = next.keepsFormer() ? all.stream() : Stream.<Integer>empty();
      return new Layout(Stream.concat(former, Stream.of(next.shards())).toList(), next.homes());
    }

    boolean isAt(ShardsSet set) {
      return !all.isEmpty() && all.getLast() == set.shards() && owners.equals(set.homes());
    }

    int shardCount() {
      return Collections.max(all);
    }

    /** Returns the shards that may have a saga. A new saga belongs to the last. */
    List<Integer> of(RequestKey saga) {
      if (all.size() == 1) {
        return List.of(SagaOrchestrator.shard(saga, all.getFirst()));
      }
      return all.reversed().stream()
          .map(shards -> SagaOrchestrator.shard(saga, shards))
          .distinct()
          .toList()
          .reversed();
    }
  }

  Shards(NodeId node, ActorContext<?> context) {
    super(PersistenceId.of("saga-shards", node.name()), context, NO_SNAPSHOTS);
  }

  @Override
  public Layout emptyState() {
    return new Layout(List.of(), List.of());
  }

  @Override
  protected EventHandler<Layout, ShardsSet> applyEvent() {
    return Layout::with;
  }

  @Override
  public CommandHandler<Use, ShardsSet, Layout> commandHandler() {
    return (before, use) -> {
      var lists = use.owners().lists();
      if (Collections.indexOfSubList(lists, before.owners()) != 0) {
        throw new SettingsException(
            "the lists of owner nodes are %s, with which some sagas would start twice: the lists must begin with %s"
                .formatted(lists, before.owners()));
      }
      var next =
          new ShardsSet(
              use.shards().applyAsInt(before.all()), true, lists.size() == 1 ? List.of() : lists);
      return (before.isAt(next) ? Effect().none() : Effect().persist(next))
          .thenRun(now -> use.report().accept(now));
    };
  }
}
