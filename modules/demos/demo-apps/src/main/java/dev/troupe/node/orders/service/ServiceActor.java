package dev.troupe.node.orders.service;

import dev.troupe.core.actor.Actors;
import dev.troupe.core.effects.GroupCommit;
import dev.troupe.core.idempotent.RequestKey;
import dev.troupe.core.node.NodeContext;
import dev.troupe.core.retention.PersistentActor;
import dev.troupe.node.orders.service.Service.Asked;
import dev.troupe.node.orders.service.Service.Command;
import dev.troupe.node.orders.service.Service.Confirmed;
import dev.troupe.node.orders.service.Service.Declined;
import dev.troupe.node.orders.service.Service.Due;
import dev.troupe.node.orders.service.Service.Event;
import dev.troupe.node.orders.service.Service.Performed;
import dev.troupe.node.orders.service.Service.Read;
import dev.troupe.node.orders.service.Service.Step;
import dev.troupe.node.orders.service.Service.TakenOn;
import dev.troupe.node.orders.service.Service.Voided;
import dev.troupe.transactions.saga.Participant;
import dev.troupe.transactions.saga.Participant.Done;
import dev.troupe.transactions.saga.Participant.Perform;
import dev.troupe.transactions.saga.Participant.Reply;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.RecoveryCompleted;
import org.apache.pekko.persistence.typed.SnapshotAdapter;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.Effect;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.SignalHandlerBuilder;

/** The event-sourced actor of a service, on its owner node. Waiting requests share a write. */
public final class ServiceActor extends PersistentActor<Command, Event, ServiceState> {

  private final NodeContext node;
  private final ServiceSettings settings;
  private final Supplier<Business> business;
  private final TimerScheduler<Command> timers;
  private final RandomGenerator random;
  private final GroupCommit<Event, ServiceState> group;

  /** The callers that await an action in progress, by step and request key. */
  private final Map<Step, Map<RequestKey, ActorRef<Reply>>> waiting = new LinkedHashMap<>();

  /**
   * Creates a service. It announces itself as a participant, and its ledger under {@link
   * Service#key}.
   *
   * @param business creates the service's rules in their initial state
   */
  public static Behavior<Command> create(
      NodeContext node, ServiceSettings settings, Supplier<Business> business) {
    return Actors.withTimers(
        (context, timers) -> {
          String name = business.get().name();
          node.discovery().announce(Service.key(name), context.getSelf());
          node.discovery()
              .announce(Participant.key(name), context.messageAdapter(Perform.class, Asked::new));
          return new ServiceActor(name, node, settings, business, context, timers);
        });
  }

  private ServiceActor(
      String name,
      NodeContext node,
      ServiceSettings settings,
      Supplier<Business> business,
      ActorContext<Command> context,
      TimerScheduler<Command> timers) {
    super(PersistenceId.of(name, node.id().name()), context, settings.snapshotEvery());
    this.node = node;
    this.settings = settings;
    this.business = business;
    this.timers = timers;
    this.random = node.random(name);
    this.group = new GroupCommit<>(context, Effect(), ServiceState::apply);
  }

  /** The events are the ledger. */
  @Override
  protected boolean keepsEvents() {
    return true;
  }

  @Override
  protected long size(ServiceState state) {
    return state.size();
  }

  @Override
  public ServiceState emptyState() {
    return new ServiceState(settings, business.get());
  }

  @Override
  protected EventHandler<ServiceState, Event> applyEvent() {
    return group.eventHandler();
  }

  @Override
  public CommandHandler<Command, Event, ServiceState> commandHandler() {
    return group.commandHandler(this::handle);
  }

  @Override
  public SnapshotAdapter<ServiceState> snapshotAdapter() {
    return snapshotsAs(
        ServiceSnapshot.class,
        ServiceState::snapshot,
        snapshot -> ServiceState.restore(settings, business.get(), snapshot));
  }

  /** Continues the actions in progress. Those that became due during the downtime finish now. */
  @Override
  protected SignalHandlerBuilder<ServiceState> onSignals(
      SignalHandlerBuilder<ServiceState> signals) {
    return signals.onSignal(
        RecoveryCompleted.instance(), state -> state.underWay().forEach(this::await));
  }

  private Effect<Event, ServiceState> handle(ServiceState state, Command command) {
    return switch (command) {
      case Asked(var perform) -> perform(state, perform);
      case Due(var step) -> due(state, step);
      case Read c -> Effect().none().thenReply(c.replyTo(), s -> s.read(c));
    };
  }

  /** Persists before it replies. */
  private Effect<Event, ServiceState> perform(ServiceState state, Perform ask) {
    var decision = state.perform(ask, node.wall().now(), random::nextDouble);
    return Effect()
        .persist(decision.event().stream().toList())
        .thenRun(
            after -> {
              decision.event().ifPresent(this::report);
              decision
                  .reply()
                  .ifPresentOrElse(
                      ask.replyTo()::tell,
                      () ->
                          waiting
                              .computeIfAbsent(ServiceState.step(ask), s -> new LinkedHashMap<>())
                              .put(ask.key(), ask.replyTo()));
            });
  }

  private Effect<Event, ServiceState> due(ServiceState state, Step step) {
    var performed = state.due(step, node.wall().now());
    return performed.isEmpty()
        ? Effect().none()
        : Effect().persist(performed.get()).thenRun(after -> finish(performed.get()));
  }

  private void finish(Performed performed) {
    report(performed);
    var results = ServiceState.results(performed.entry());
    var waiters = waiting.remove(performed.entry().step());
    if (waiters != null) {
      waiters.forEach((key, replyTo) -> replyTo.tell(new Done(key, results)));
    }
  }

  private void report(Event event) {
    switch (event) {
      case Performed(var key, var entry) -> emit(entry.kind(), entry.step(), "key", key);
      case Declined(var key, var step, var reason, var at) ->
          emit("refused", step, "reason", reason);
      case Voided(var key, var step, var at) -> {
        timers.cancel(step);
        waiting.remove(step); // a waiting caller retries, and is refused
        emit("undone-before-done", step, "key", key);
      }
      case TakenOn takenOn -> {
        await(takenOn);
        emit("taken-on", takenOn.step(), "key", takenOn.key());
      }
      case Confirmed confirmed -> emit("done-before", confirmed.step(), "key", confirmed.key());
    }
  }

  private void emit(String what, Step step, String name, Object value) {
    node.trace().emit(what, "order", step.saga(), "step", step.step(), name, value.toString());
  }

  /** Only the wall clock survives a crash. If it jumps, a parcel is early or late. */
  private void await(TakenOn it) {
    Duration left = Duration.between(node.wall().now(), it.due());
    timers.startSingleTimer(
        it.step(), new Due(it.step()), left.isNegative() ? Duration.ZERO : left);
  }
}
