package dev.troupe.clusterjournal.shop;

import dev.troupe.clusterjournal.ClusterDurableStateStore;
import dev.troupe.clusterjournal.ClusterReadJournal;
import dev.troupe.core.Wire;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.sharding.typed.javadsl.ShardedDaemonProcess;
import org.apache.pekko.persistence.query.EventEnvelope;
import org.apache.pekko.persistence.query.Offset;
import org.apache.pekko.persistence.query.PersistenceQuery;
import org.apache.pekko.persistence.query.Sequence;
import org.apache.pekko.persistence.state.DurableStateStoreRegistry;
import org.apache.pekko.persistence.state.javadsl.DurableStateUpdateStore;
import org.apache.pekko.stream.Materializer;
import org.apache.pekko.stream.RestartSettings;
import org.apache.pekko.stream.javadsl.RestartSource;
import org.apache.pekko.stream.javadsl.Source;

/**
 * The read side, without a database: a view for each tag, made on some node. View and offset are
 * one durable state, so each event counts once; of two nodes that make it, the revision refuses
 * one.
 */
final class Popularity {

  private static final RestartSettings AGAIN =
      RestartSettings.create(Duration.ofSeconds(1), Duration.ofSeconds(4), 0.2);

  /**
   * @param carts into how many each item was put
   */
  record View(long revision, long offset, int events, Map<String, Integer> carts) implements Wire {

    View after(List<EventEnvelope> batch) {
      var next = new TreeMap<>(carts);
      for (EventEnvelope envelope : batch) {
        if (Cart.change(envelope) instanceof Change.Add add) {
          next.merge(add.item(), 1, Integer::sum);
        }
      }
      long last = ((Sequence) batch.getLast().offset()).value();
      return new View(revision + 1, last, events + batch.size(), next);
    }
  }

  private Popularity() {}

  static void start(ActorSystem<?> system) {
    ShardedDaemonProcess.get(system)
        .init(Object.class, "popularity", Cart.TAGS.size(), i -> making(Cart.TAGS.get(i)));
  }

  static CompletionStage<View> read(ActorSystem<?> system, String tag) {
    return views(system)
        .getObject(tag)
        .thenApply(found -> found.value().orElse(new View(0, 0, 0, Map.of())));
  }

  private static Behavior<Object> making(String tag) {
    return Behaviors.setup(
        context -> {
          ActorSystem<?> system = context.getSystem();
          RestartSource.withBackoff(
                  AGAIN,
                  () ->
                      Source.completionStage(read(system, tag))
                          .flatMapConcat(stored -> follow(system, tag, stored)))
              .run(Materializer.createMaterializer(context)); // it ends with this actor
          return Behaviors.ignore();
        });
  }

  private static Source<View, ?> follow(ActorSystem<?> system, String tag, View stored) {
    return PersistenceQuery.get(system)
        .getReadJournalFor(ClusterReadJournal.class, ClusterReadJournal.IDENTIFIER)
        .eventsByTag(tag, Offset.sequence(stored.offset()))
        .groupedWithin(100, Duration.ofSeconds(2))
        .foldAsync(
            stored,
            (view, batch) -> {
              View next = view.after(batch);
              return views(system)
                  .upsertObject(tag, next.revision(), next, "")
                  .thenApply(done -> next);
            });
  }

  @SuppressWarnings("unchecked") // a class has no type argument
  private static DurableStateUpdateStore<View> views(ActorSystem<?> system) {
    return DurableStateStoreRegistry.get(system)
        .getDurableStateStoreFor(
            DurableStateUpdateStore.class, ClusterDurableStateStore.IDENTIFIER);
  }
}
