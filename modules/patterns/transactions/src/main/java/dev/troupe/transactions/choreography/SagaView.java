package dev.troupe.transactions.choreography;

import dev.troupe.core.Wire;
import dev.troupe.core.idempotent.Keyed;
import dev.troupe.core.idempotent.RequestKey;
import dev.troupe.core.node.NodeContext;
import dev.troupe.core.retention.PersistentActor;
import dev.troupe.transactions.choreography.DomainEvent.Publishable;
import dev.troupe.transactions.outbox.Receipt.Taken;
import dev.troupe.transactions.outbox.Sink.Delivery;
import dev.troupe.transactions.saga.Facts;
import dev.troupe.transactions.saga.Saga;
import dev.troupe.transactions.saga.Saga.Abandon;
import dev.troupe.transactions.saga.Saga.Accepted;
import dev.troupe.transactions.saga.Saga.AlreadyStarted;
import dev.troupe.transactions.saga.Saga.AwaitEnd;
import dev.troupe.transactions.saga.Saga.Conflict;
import dev.troupe.transactions.saga.Saga.Get;
import dev.troupe.transactions.saga.Saga.GetReply;
import dev.troupe.transactions.saga.Saga.ListSagas;
import dev.troupe.transactions.saga.Saga.NoSuchDefinition;
import dev.troupe.transactions.saga.Saga.NoSuchSaga;
import dev.troupe.transactions.saga.Saga.NotParked;
import dev.troupe.transactions.saga.Saga.NotRegistered;
import dev.troupe.transactions.saga.Saga.OperatorReply;
import dev.troupe.transactions.saga.Saga.Overloaded;
import dev.troupe.transactions.saga.Saga.Resume;
import dev.troupe.transactions.saga.Saga.Start;
import dev.troupe.transactions.saga.Saga.StartExpired;
import dev.troupe.transactions.saga.Saga.StartReply;
import dev.troupe.transactions.saga.Saga.Started;
import dev.troupe.transactions.saga.SagaStatus;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.RecoveryCompleted;
import org.apache.pekko.persistence.typed.SnapshotAdapter;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.Effect;
import org.apache.pekko.persistence.typed.javadsl.EffectBuilder;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.SignalHandlerBuilder;

/**
 * The actor of an owner node. It publishes the first event of each saga and then only observes: it
 * derives the saga's status from the participants' events, and records the outcome.
 *
 * <p>The names of the nested events and of the snapshot are a stored format.
 */
final class SagaView extends PersistentActor<Object, SagaView.Event, SagaIndex> {

  /** A saga without a new event for this long may be abandoned. */
  private static final Duration STALLED_AFTER = Duration.ofMinutes(15);

  sealed interface Event extends Wire {}

  /** A domain event: the first one of a saga, or one from a participant. */
  record Heard(DomainEvent event, int lane, String epoch) implements Event, Publishable {
    Heard {
      epoch = Objects.requireNonNullElse(epoch, "");
    }
  }

  /**
   * @param note who abandoned the saga and why; otherwise empty
   */
  record Finished(RequestKey saga, SagaStatus outcome, String note) implements Event {}

  /**
   * @param finished oldest first; absent in snapshots from before outcomes were stored
   * @param createdWithEpochs see {@link SagaIndex#predatesEpochs}
   */
  record Snapshot(List<SagaHistory> stories, List<Finished> finished, boolean createdWithEpochs)
      implements Wire {
    Snapshot {
      finished = Objects.requireNonNullElse(finished, List.of());
    }
  }

  /** Records an outcome that follows from earlier events, but was not stored with them. */
  private record CatchUp(RequestKey saga) {}

  /** A {@link Start} in the form that the idempotent receiver deduplicates. */
  private record Begin(Start start, ActorRef<StartReply> replyTo) implements Keyed<StartReply> {

    @Override
    public RequestKey key() {
      return start.id();
    }

    @Override
    public String content() {
      return start.definition() + " " + start.facts().entries();
    }

    @Override
    public Begin withReplyTo(ActorRef<StartReply> other) {
      return new Begin(start, other);
    }

    @Override
    public StartReply refusal(Refusal why) {
      return switch (why) {
        case EXPIRED -> new StartExpired(key());
        case FULL -> new Overloaded(key(), "troupe.saga.sessions.max-clients is reached");
        case OTHER -> new Conflict(key(), start.definition(), Facts.of("facts", "others"));
      };
    }
  }

  private final Ensemble ensemble;
  private final Choreography current;
  private final NodeContext node;
  private final ActorContext<Object> context;
  private final ActorRef<String> startOutbox;
  private final String epoch;
  private final SortedMap<String, List<ActorRef<GetReply>>> waiting = new TreeMap<>();
  private int waiters;

  /** Known once recovery has completed. */
  private String tag;

  /**
   * @param startOutbox receives the tag of the first events once it is known
   */
  SagaView(
      Ensemble ensemble,
      NodeContext node,
      ActorContext<Object> context,
      ActorRef<String> startOutbox) {
    super(
        PersistenceId.of("choreography", ensemble.tag(Ensemble.OWNER) + "-" + node.id()),
        context,
        ensemble.settings().snapshotEvery());
    this.ensemble = ensemble;
    this.current = ensemble.versions().current();
    this.node = node;
    this.context = context;
    this.startOutbox = startOutbox;
    this.epoch = Ensemble.newEpoch(node);
  }

  /** Adapts a client's command to this actor's protocol. */
  static Object command(Saga.Command command) {
    return command instanceof Start start ? new Begin(start, start.replyTo()) : command;
  }

  @Override
  public SagaIndex emptyState() {
    return new SagaIndex(ensemble.versions(), ensemble.settings().mostEnded());
  }

  @Override
  protected long size(SagaIndex state) {
    return state.size();
  }

  @Override
  protected EventHandler<SagaIndex, Event> applyEvent() {
    return SagaIndex::apply;
  }

  @Override
  protected SignalHandlerBuilder<SagaIndex> onSignals(SignalHandlerBuilder<SagaIndex> signals) {
    return signals.onSignal(
        RecoveryCompleted.instance(),
        sagas -> {
          tag = ensemble.ownerTag(context.getSystem(), node.id(), sagas.predatesEpochs());
          startOutbox.tell(tag);
          sagas.unfinished().forEach(saga -> context.getSelf().tell(new CatchUp(saga)));
        });
  }

  @Override
  public CommandHandler<Object, Event, SagaIndex> commandHandler() {
    return (sagas, command) ->
        switch (command) {
          case Begin begin -> begin(sagas, begin);
          case Delivery delivery -> received(sagas, delivery);
          case CatchUp(var saga) ->
              sagas
                  .findUnfinished(saga)
                  .flatMap(history -> outcome(sagas, history))
                  .map(end -> Effect().persist(end).thenRun(now -> notifyWaiters(now, saga)))
                  .orElse(Effect().none());
          case Get get -> Effect().reply(get.replyTo(), sagas.get(get.id()));
          case AwaitEnd await -> await(sagas, await);
          case ListSagas list -> Effect().reply(list.replyTo(), sagas.list(list));
          case Resume resume -> Effect().reply(resume.replyTo(), refusal(sagas, resume.id()));
          case Abandon abandon -> abandon(sagas, abandon);
          default -> Effect().unhandled();
        };
  }

  private Effect<Event, SagaIndex> begin(SagaIndex sagas, Begin begin) {
    Start start = begin.start();
    RequestKey id = start.id();
    int limit = ensemble.settings().mostRunning();
    if (!start.definition().equals(current.name())) {
      return Effect().reply(begin.replyTo(), new NoSuchDefinition(id, start.definition()));
    }
    Optional<SagaHistory> known = sagas.find(id); // a saga can outlive the session of its client
    if (known.isPresent()) {
      Facts facts = known.get().facts(current);
      return Effect()
          .reply(
              begin.replyTo(),
              facts.equals(start.facts())
                  ? new AlreadyStarted(id, known.get().version())
                  : new Conflict(id, current.name(), facts));
    }
    if (sagas.running() >= limit) {
      // The idempotent receiver does not store the reply to an unhandled command.
      return Effect()
          .unhandled()
          .thenReply(
              begin.replyTo(), now -> new Overloaded(id, "troupe.saga.max-running = " + limit));
    }
    long now = node.wall().now().toEpochMilli();
    var first = DomainEvent.in(current, id, current.first(), start.facts(), "", now);
    return persist(sagas, SagaHistory.empty(id), first)
        .thenReply(begin.replyTo(), state -> new Started(id, current.version()));
  }

  /**
   * The first event is always this node's own. So an event of a saga that is unknown or finished is
   * a duplicate, or belongs to a saga that was abandoned or lost with a disk, and is ignored.
   */
  private Effect<Event, SagaIndex> received(SagaIndex sagas, Delivery delivery) {
    Optional<DomainEvent> parsed = DomainEvent.parse(delivery.message().payload());
    if (parsed.isEmpty()) {
      return Effect().reply(delivery.replyTo(), EventDelivery.UNREADABLE);
    }
    DomainEvent event = parsed.get();
    return sagas
        .findUnfinished(event.saga())
        .filter(history -> history.find(event.what()).isEmpty())
        .map(history -> persist(sagas, history, event))
        .orElse(Effect().none())
        .thenReply(delivery.replyTo(), now -> new Taken());
  }

  /** Persists a domain event, and the saga's outcome if it is the last one. */
  private EffectBuilder<Event, SagaIndex> persist(
      SagaIndex sagas, SagaHistory before, DomainEvent event) {
    Optional<Finished> end = outcome(sagas, before.with(event));
    var events = new ArrayList<Event>(List.of(new Heard(event, event.lane(), epoch)));
    end.ifPresent(events::add);
    return Effect()
        .persist(events)
        .thenRun(
            now -> {
              if (isFirst(event)) {
                String saga = event.saga().toString();
                node.trace().emit("saga-started", "saga", saga, "definition", current.name());
              }
              end.ifPresent(it -> finished(now, it));
            });
  }

  private static Optional<Finished> outcome(SagaIndex sagas, SagaHistory history) {
    return Optional.of(sagas.status(history))
        .filter(SagaStatus::ended)
        .map(outcome -> new Finished(history.saga(), outcome, ""));
  }

  private void finished(SagaIndex sagas, Finished end) {
    node.trace().emit("saga-ended", "saga", end.saga().toString(), "outcome", end.outcome().name());
    notifyWaiters(sagas, end.saga());
  }

  private void notifyWaiters(SagaIndex sagas, RequestKey saga) {
    var clients = waiting.remove(saga.toString());
    if (clients != null) {
      waiters -= clients.size();
      clients.forEach(client -> client.tell(sagas.get(saga)));
    }
  }

  private Effect<Event, SagaIndex> await(SagaIndex sagas, AwaitEnd await) {
    boolean isActive =
        sagas
            .findUnfinished(await.id())
            .filter(history -> sagas.status(history) != SagaStatus.PARKED)
            .isPresent();
    if (!isActive || waiters >= ensemble.settings().mostWaiting()) {
      return Effect().reply(await.replyTo(), sagas.get(await.id()));
    }
    waiting.computeIfAbsent(await.id().toString(), id -> new ArrayList<>()).add(await.replyTo());
    waiters++;
    return Effect().none();
  }

  /** Only this node stops tracking the saga. Participants that can still react to it do so. */
  private Effect<Event, SagaIndex> abandon(SagaIndex sagas, Abandon abandon) {
    RequestKey id = abandon.id();
    boolean isStuck =
        sagas
            .findUnfinished(id)
            .filter(history -> sagas.status(history) == SagaStatus.PARKED || isStalled(history))
            .isPresent();
    if (!isStuck) {
      return Effect().reply(abandon.replyTo(), refusal(sagas, id));
    }
    var end = new Finished(id, SagaStatus.ABANDONED, abandon.by() + ": " + abandon.reason());
    return Effect()
        .persist(end)
        .thenRun(
            now -> {
              node.trace().emit("saga-abandoned", "saga", id.toString(), "by", abandon.by());
              notifyWaiters(now, id);
            })
        .thenReply(abandon.replyTo(), now -> new Accepted(id));
  }

  /** An event from the future counts too: its publisher's clock was wrong. */
  private boolean isStalled(SagaHistory history) {
    return Duration.between(history.since(), node.wall().now()).abs().compareTo(STALLED_AFTER) > 0;
  }

  /** A parked saga resumes by itself when its version is registered, never by a command. */
  private OperatorReply refusal(SagaIndex sagas, RequestKey id) {
    Optional<SagaHistory> history = sagas.find(id);
    if (history.isEmpty()) {
      return new NoSuchSaga(id);
    }
    SagaStatus status = sagas.status(history.get());
    return status == SagaStatus.PARKED
        ? new NotRegistered(id, current.name(), history.get().version())
        : new NotParked(id, status);
  }

  private boolean isFirst(DomainEvent event) {
    return event.what().equals(current.first());
  }

  @Override
  public Set<String> tagsFor(Event event) {
    return event instanceof Heard heard && isFirst(heard.event())
        ? Collections.singleton(tag)
        : Collections.emptySet();
  }

  @Override
  public SnapshotAdapter<SagaIndex> snapshotAdapter() {
    return snapshotsAs(Snapshot.class, SagaIndex::snapshot, saved -> emptyState().restore(saved));
  }
}
