package dev.troupe.transactions.saga;

import dev.troupe.core.idempotent.RequestKey;
import dev.troupe.core.node.NodeId;
import dev.troupe.core.settings.SettingsException;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.Effect;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.EventSourcedBehavior;

/**
 * Remembers each number of keepers and each list of homes over which a node has spread sagas. A
 * saga stays where it began, and is looked for by all of them: else it would stand still for ever,
 * or be done twice when its start is repeated.
 */
final class Shards extends EventSourcedBehavior<Shards.Use, ShardsSet, Shards.Numbers> {

  /** New sagas are spread over so many from now on; answered when that is on disk. */
  record Use(int shards, SagaHomes homes, ActorRef<Numbers> replyTo) {}

  /**
   * @param all the one in use is the last
   * @param homes none while there is one list, with which nothing is passed on
   */
  record Numbers(List<Integer> all, List<List<NodeId>> homes) {

    Numbers with(ShardsSet next) {
      var former = next.keepsFormer() ? all.stream() : Stream.<Integer>empty();
      return new Numbers(Stream.concat(former, Stream.of(next.shards())).toList(), next.homes());
    }

    boolean isAt(ShardsSet set) {
      return !all.isEmpty() && all.getLast() == set.shards() && homes.equals(set.homes());
    }

    int keepers() {
      return Collections.max(all);
    }

    /** The keepers that may have a saga; a new one is for the last. */
    List<Integer> of(RequestKey saga) {
      return all.reversed().stream()
          .map(shards -> SagaOrchestrator.shard(saga, shards))
          .distinct()
          .toList()
          .reversed();
    }
  }

  Shards(NodeId node) {
    super(PersistenceId.of("saga-shards", node.name()));
  }

  @Override
  public Numbers emptyState() {
    return new Numbers(List.of(), List.of());
  }

  @Override
  public EventHandler<Numbers, ShardsSet> eventHandler() {
    return Numbers::with;
  }

  @Override
  public CommandHandler<Use, ShardsSet, Numbers> commandHandler() {
    return (before, use) -> {
      var lists = use.homes().lists();
      if (Collections.indexOfSubList(lists, before.homes()) != 0) {
        throw new SettingsException(
            "the homes of sagas are %s, by which some would be begun twice: let the lists begin with %s"
                .formatted(lists, before.homes()));
      }
      var next = new ShardsSet(use.shards(), true, lists.size() == 1 ? List.of() : lists);
      return (before.isAt(next) ? Effect().none() : Effect().persist(next))
          .thenReply(use.replyTo(), now -> now);
    };
  }
}
