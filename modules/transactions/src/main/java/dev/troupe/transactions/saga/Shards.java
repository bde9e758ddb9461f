package dev.troupe.transactions.saga;

import dev.troupe.core.idempotent.RequestKey;
import dev.troupe.core.node.NodeId;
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
 * Remembers each number of keepers over which the sagas of a node were ever spread. A saga stays
 * where it began, and is looked for by all of them: else it would stand still for ever, or be done
 * twice when its start is repeated.
 */
final class Shards extends EventSourcedBehavior<Shards.Use, ShardsSet, Shards.Numbers> {

  /** New sagas are spread over so many from now on; answered when that is on disk. */
  record Use(int shards, ActorRef<Numbers> replyTo) {}

  /**
   * @param all the one in use is the last
   */
  record Numbers(List<Integer> all) {

    Numbers with(ShardsSet next) {
      var former = next.keepsFormer() ? all.stream() : Stream.<Integer>empty();
      return new Numbers(Stream.concat(former, Stream.of(next.shards())).toList());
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
    return new Numbers(List.of());
  }

  @Override
  public EventHandler<Numbers, ShardsSet> eventHandler() {
    return Numbers::with;
  }

  @Override
  public CommandHandler<Use, ShardsSet, Numbers> commandHandler() {
    return (before, use) -> {
      boolean isInUse = !before.all().isEmpty() && before.all().getLast() == use.shards();
      return (isInUse ? Effect().none() : Effect().persist(new ShardsSet(use.shards(), true)))
          .thenReply(use.replyTo(), now -> now);
    };
  }
}
