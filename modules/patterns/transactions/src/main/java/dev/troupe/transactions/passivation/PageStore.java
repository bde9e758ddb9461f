package dev.troupe.transactions.passivation;

import dev.troupe.core.Wire;
import dev.troupe.core.actor.Actors;
import dev.troupe.core.retention.PersistentActor;
import dev.troupe.transactions.passivation.Pages.Page;
import dev.troupe.transactions.passivation.Passivation.Item;
import dev.troupe.transactions.placement.Placement;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntConsumer;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.ChildFailed;
import org.apache.pekko.actor.typed.Terminated;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.persistence.typed.DeleteEventsCompleted;
import org.apache.pekko.persistence.typed.DeleteEventsFailed;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.Effect;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.Recovery;
import org.apache.pekko.persistence.typed.javadsl.SignalHandlerBuilder;

/**
 * Reads, writes and deletes pages, each with a short-lived actor. The operations on a slot run one
 * at a time, because a recovery fences the persistence id's writer. Used by one actor.
 */
final class PageStore {

  /** The only event of a slot: a page's items, in the order of their keys. */
  record Content(List<Item> items) implements Wire {}

  private sealed interface Operation {}

  private record Read(long sequenceNr, CompletableFuture<List<Item>> items) implements Operation {}

  private record Write(Content content, CompletableFuture<Long> sequenceNr) implements Operation {}

  private record Delete(long sequenceNr) implements Operation {}

  private record Request(int slot, Operation operation) {}

  private final ActorContext<?> owner;
  private final PersistenceId id;
  private ActorRef<Request> queue;

  PageStore(ActorContext<?> owner, PersistenceId id) {
    this.owner = owner;
    this.id = id;
  }

  CompletableFuture<List<Item>> read(Page page) {
    var items = new CompletableFuture<List<Item>>();
    submit(page.slot(), new Read(page.sequenceNr(), items));
    return items;
  }

  CompletableFuture<Page> write(int slot, List<Item> items) {
    var written = new CompletableFuture<Long>();
    submit(slot, new Write(new Content(items), written));
    long due = items.stream().mapToLong(Item::due).min().orElseThrow();
    return written.thenApply(
        it -> new Page(items.getFirst().key(), items.getLast().key(), slot, it, items.size(), due));
  }

  /** If the deletion is lost, that of the slot's next page includes it. */
  void delete(Page page) {
    submit(page.slot(), new Delete(page.sequenceNr()));
  }

  private void submit(int slot, Operation operation) {
    if (queue == null) {
      queue =
          Actors.spawnWatched(
              owner, Placement.stoppingSilently(Behaviors.setup(this::queue)), "pages");
    }
    queue.tell(new Request(slot, operation));
  }

  /** Fails with any operation, as the owner would for its own journal. */
  private Behavior<Request> queue(ActorContext<Request> context) {
    var pending = new TreeMap<Integer, Deque<Operation>>();
    IntConsumer startNext =
        slot -> {
          Operation operation = pending.get(slot).getFirst();
          var slotId = PersistenceId.of(id.entityTypeHint() + "-page", id.entityId() + "#" + slot);
          var behavior = Behaviors.<Operation>setup(it -> new Slot(slotId, it, operation));
          Actors.spawnWatched(context, Placement.stoppingSilently(behavior), "" + slot)
              .tell(operation);
        };
    return Behaviors.receive(Request.class)
        .onAnyMessage(
            request -> {
              var operations = pending.computeIfAbsent(request.slot(), any -> new ArrayDeque<>());
              if (request.operation() instanceof Read read
                  && operations.peekLast() instanceof Read last
                  && last.sequenceNr() == read.sequenceNr()) {
                last.items().thenAccept(read.items()::complete);
              } else if (operations.add(request.operation()) && operations.size() == 1) {
                startNext.accept(request.slot());
              }
              return Behaviors.same();
            })
        .onSignal(
            Terminated.class,
            stopped -> {
              if (stopped instanceof ChildFailed failed) {
                throw new IllegalStateException("a page of " + id.id() + " failed", failed.cause());
              }
              int slot = Integer.parseInt(stopped.getRef().path().name());
              pending.get(slot).removeFirst();
              if (pending.get(slot).isEmpty()) {
                pending.remove(slot);
              } else {
                startNext.accept(slot);
              }
              return Behaviors.same();
            })
        .build();
  }

  /** Performs one operation, and stops. Its state is the page that it reads. */
  private static final class Slot extends PersistentActor<Operation, Content, Optional<Content>> {
    private final ActorContext<Operation> context;
    private final Operation operation;
    private boolean isDeleted;

    Slot(PersistenceId id, ActorContext<Operation> context, Operation operation) {
      super(id, context, NO_SNAPSHOTS);
      this.context = context;
      this.operation = operation;
    }

    @Override
    public Optional<Content> emptyState() {
      return Optional.empty();
    }

    @Override
    public Recovery recovery() {
      return operation instanceof Read ? super.recovery() : Recovery.disabled();
    }

    @Override
    protected EventHandler<Optional<Content>, Content> applyEvent() {
      return (found, content) ->
          operation instanceof Read it && it.sequenceNr() == lastSequenceNumber(context)
              ? Optional.of(content)
              : found;
    }

    @Override
    protected SignalHandlerBuilder<Optional<Content>> onSignals(
        SignalHandlerBuilder<Optional<Content>> signals) {
      return signals
          .onSignal(DeleteEventsCompleted.class, (state, signal) -> deleted())
          .onSignal(DeleteEventsFailed.class, (state, signal) -> deleted());
    }

    private void deleted() {
      isDeleted = true;
      context.getSelf().tell(operation);
    }

    @Override
    public CommandHandler<Operation, Content, Optional<Content>> commandHandler() {
      return (found, command) ->
          switch (command) {
            case Read it when found.isEmpty() ->
                throw new IllegalStateException(
                    "The journal lacks event %d of %s. If this repeats, restore it from a backup"
                        .formatted(it.sequenceNr(), persistenceId().id()));
            case Read it ->
                Effect().none().thenRun(() -> it.items().complete(found.get().items())).thenStop();
            case Write it ->
                Effect()
                    .persist(it.content())
                    .thenRun(() -> it.sequenceNr().complete(lastSequenceNumber(context)))
                    .thenStop();
            case Delete it when isDeleted -> Effect().stop();
            case Delete it ->
                Effect().none().thenRun(() -> retention().deleteEvents(it.sequenceNr()));
          };
    }
  }
}
