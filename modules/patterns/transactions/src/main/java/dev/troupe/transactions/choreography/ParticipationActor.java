package dev.troupe.transactions.choreography;

import dev.troupe.core.extension.FailureReporter;
import dev.troupe.core.idempotent.RequestKey;
import dev.troupe.core.node.NodeContext;
import dev.troupe.core.retention.PersistentActor;
import dev.troupe.transactions.choreography.Participation.Event;
import dev.troupe.transactions.choreography.Participation.Noted;
import dev.troupe.transactions.choreography.Participation.PendingRequest;
import dev.troupe.transactions.choreography.Participation.Snapshot;
import dev.troupe.transactions.outbox.Receipt.Taken;
import dev.troupe.transactions.saga.ExternalParticipant;
import dev.troupe.transactions.saga.Participant.Expired;
import dev.troupe.transactions.saga.Participant.Perform;
import dev.troupe.transactions.saga.Participant.Refused;
import dev.troupe.transactions.saga.Participant.Reply;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.TimeoutException;
import java.util.stream.Collectors;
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
 * The actor that runs next to a participant. It receives the events of all sagas, sends the
 * participant its requests, and persists each reply as a tagged event for the outbox.
 */
final class ParticipationActor extends PersistentActor<Object, Event, Participation> {

  /** Time to resend the requests that have timed out. */
  record RetryTick() {}

  private record CatchUp(RequestKey saga) {}

  private final Ensemble ensemble;
  private final NodeContext node;
  private final String participant;
  private final ExternalParticipant service;
  private final FailureReporter failures;
  private final String epoch;

  /** The pending requests that were resent before. A single resend is normal after a restart. */
  private final Set<Long> overdue = new TreeSet<>();

  private final ActorRef<Object> self;
  private final ActorRef<Reply> replies;

  /** By request: how often it got a new key, after a refused compensation or an expired reply. */
  private final SortedMap<Long, Integer> renewals = new TreeMap<>();

  /** The requests sent since the last tick, which have not timed out yet. */
  private final Set<Long> recent = new TreeSet<>();

  ParticipationActor(
      Ensemble ensemble, NodeContext node, String participant, ActorContext<Object> context) {
    super(
        PersistenceId.of("choreography", ensemble.tag(participant)),
        context,
        ensemble.settings().snapshotEvery());
    this.ensemble = ensemble;
    this.node = node;
    this.participant = participant;
    this.service = new ExternalParticipant(context.getSystem(), node, participant);
    this.failures =
        FailureReporter.of(
            context.getSystem(), FailureReporter.Kind.SAGA, ensemble.versions().current().name());
    this.epoch = Ensemble.newEpoch(node);
    this.self = context.getSelf();
    this.replies = context.messageAdapter(Reply.class, reply -> reply);
  }

  @Override
  public Participation emptyState() {
    return new Participation(ensemble.versions(), participant, epoch);
  }

  @Override
  protected EventHandler<Participation, Event> applyEvent() {
    return Participation::apply;
  }

  @Override
  public CommandHandler<Object, Event, Participation> commandHandler() {
    return (state, command) ->
        switch (command) {
          case EventDelivery delivery -> received(state, delivery);
          case Reply reply -> answered(state, reply);
          case CatchUp(var saga) -> state.catchUp(saga).map(this::persist).orElse(Effect().none());
          default -> {
            // Later commands of the same write begin requests that are sent only after this retry.
            var begun =
                state.pending().stream()
                    .map(PendingRequest::number)
                    .collect(Collectors.toCollection(TreeSet::new));
            yield Effect().none().thenRun(now -> retry(now, begun));
          }
        };
  }

  private EffectBuilder<Event, Participation> persist(Event event) {
    return Effect().persist(event).thenRun(state -> event.begun().forEach(it -> send(state, it)));
  }

  private Effect<Event, Participation> received(Participation state, EventDelivery delivery) {
    Optional<DomainEvent> event = delivery.event();
    return event.isEmpty()
        ? Effect().reply(delivery.replyTo(), EventDelivery.UNREADABLE)
        : persist(state.received(event.get())).thenReply(delivery.replyTo(), now -> new Taken());
  }

  private Effect<Event, Participation> answered(Participation state, Reply reply) {
    long number = reply.key().sequence();
    var noted = state.answered(reply, node.wall().now().toEpochMilli());
    if (noted.isEmpty()) {
      if ((reply instanceof Refused || reply instanceof Expired)
          && state.pending().stream().anyMatch(it -> it.number() == number)) {
        renewals.merge(number, 1, Integer::sum);
      }
      return Effect().none();
    }
    renewals.remove(number);
    DomainEvent event = noted.get().event();
    return Effect()
        .persist(noted.get())
        .thenRun(
            now -> {
              node.trace()
                  .emit("event-told", "saga", event.saga().toString(), "event", event.what());
              noted.get().begun().forEach(request -> send(now, request));
            });
  }

  /** Does nothing while the saga's version is unknown on this node. */
  private void send(Participation state, PendingRequest request) {
    recent.add(request.number());
    int renewed = renewals.getOrDefault(request.number(), 0);
    String client =
        persistenceId().id()
            + (request.epoch().isEmpty() ? "" : "@" + request.epoch())
            + (renewed == 0 ? "" : "#" + renewed);
    var key = new RequestKey(client, request.number());
    if (!request.failure().isEmpty()) {
      replies.tell(new Refused(key, request.failure()));
      return;
    }
    String saga = request.saga().toString();
    state
        .reaction(request)
        .map(it -> new Perform(key, saga, it.step(), request.what(), request.facts(), replies))
        .ifPresent(it -> service.tell(node.id(), it));
  }

  private void retry(Participation state, Set<Long> begun) {
    List<PendingRequest> late =
        state.pending().stream()
            .filter(it -> begun.contains(it.number()))
            .filter(it -> !recent.contains(it.number()) && state.reaction(it).isPresent())
            .toList();
    recent.clear();
    for (PendingRequest request : late) {
      if (!service.isPaused() && overdue.contains(request.number())) {
        String problem =
            "the participant '%s' has not replied to '%s'".formatted(participant, request.what());
        failures.attemptFailed(request.saga(), new TimeoutException(problem));
      }
      node.trace().emit("step-retried", "saga", request.saga().toString(), "step", request.what());
      send(state, request);
      overdue.add(request.number());
    }
    overdue.retainAll(begun);
  }

  @Override
  protected SignalHandlerBuilder<Participation> onSignals(
      SignalHandlerBuilder<Participation> signals) {
    return signals.onSignal(
        RecoveryCompleted.instance(),
        state -> {
          state.pending().forEach(request -> send(state, request));
          state.unfinished().forEach(saga -> self.tell(new CatchUp(saga)));
        });
  }

  @Override
  public Set<String> tagsFor(Event event) {
    return event instanceof Noted noted && noted.answered() != 0
        ? Collections.singleton(ensemble.tag(participant))
        : Collections.emptySet();
  }

  @Override
  public SnapshotAdapter<Participation> snapshotAdapter() {
    return snapshotsAs(
        Snapshot.class, Participation::snapshot, saved -> emptyState().restore(saved));
  }
}
