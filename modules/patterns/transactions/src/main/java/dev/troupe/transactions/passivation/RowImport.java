package dev.troupe.transactions.passivation;

import dev.troupe.core.Wire;
import dev.troupe.journal.rows.CopiedRows;
import dev.troupe.pekko.PluginClient;
import dev.troupe.transactions.passivation.Passivation.Item;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.persistence.Persistence;
import org.apache.pekko.persistence.typed.javadsl.Effect;

/**
 * Takes an actor's items from the copy of its rows that a journal migration has made. They pass
 * through the heap into pages, and the actor then has no rows.
 *
 * @param onEnd runs when that is persisted
 */
record RowImport<S>(
    OwnerActor<S> actor, ItemStore.Items<S> items, Passivation<S> pages, Consumer<S> onEnd) {
  private static final Duration POLL_INTERVAL = Duration.ofMillis(20);

  Effect<Wire, S> next(S state) {
    pages.maintain(state);
    if (pages.isBusy()) {
      actor.timer().accept(this::next, POLL_INTERVAL);
    } else {
      long from = items.rows(state).imported() + 1;
      actor.await(
          ask((client, journal) -> client.replay(journal, CopiedRows.idFor(actor.id()), from, 1)),
          this::add);
    }
    return actor.effects().none();
  }

  private Effect<Wire, S> add(S state, PluginClient.Replayed read) {
    RowState rows = items.rows(state);
    CopiedRows copy =
        read.events().stream()
            .map(CopiedRows::decode)
            .filter(it -> it.version() == rows.version())
            .findFirst()
            .orElseThrow(
                () ->
                    new IllegalStateException(
                        "The journal has the events of %s, but not its rows. Copy the cluster journal to an empty one with JournalMigration, the last time with the application stopped"
                            .formatted(actor.id())));
    long number = read.events().getFirst().sequenceNr();
    List<Item> in =
        copy.rows().stream()
            .filter(it -> !it.key().startsWith(ItemRows.TIMER))
            .map(ItemRows::item)
            .toList();
    var moved =
        new ItemsMoved(
            copy.last() ? RowState.NONE : rows.importedUpTo(number),
            List.of(),
            in,
            items.now().toEpochMilli());
    return actor
        .effects()
        .persist(moved)
        .thenRun(
            later -> {
              in.forEach(it -> items.activated(later, it.key()));
              if (copy.last()) {
                ask(
                    (client, journal) ->
                        client.deleteEvents(journal, CopiedRows.idFor(actor.id()), number));
                onEnd.accept(later);
              } else {
                actor.later(this::next);
              }
            });
  }

  private <R> CompletionStage<R> ask(
      BiFunction<PluginClient, ActorRef, CompletionStage<R>> request) {
    var system = (ExtendedActorSystem) actor.context().getSystem().classicSystem();
    var client = new PluginClient(system);
    return client.stopAfter(
        request.apply(client, PluginClient.journal(Persistence.get(system), actor.journal())));
  }
}
