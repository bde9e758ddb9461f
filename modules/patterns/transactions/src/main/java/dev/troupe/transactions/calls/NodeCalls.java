package dev.troupe.transactions.calls;

import dev.troupe.core.Wire;
import dev.troupe.core.actor.Actors;
import dev.troupe.core.extension.Troupe;
import dev.troupe.core.idempotent.RequestKey;
import dev.troupe.core.runner.Backlog;
import dev.troupe.core.runner.Pause;
import dev.troupe.core.runner.ShutdownDrain;
import dev.troupe.transactions.placement.Placement;
import dev.troupe.transactions.saga.CallOutcome;
import dev.troupe.transactions.saga.Facts;
import dev.troupe.transactions.saga.LateSuccess;
import dev.troupe.transactions.saga.Participant;
import dev.troupe.transactions.saga.SagaDefinition;
import dev.troupe.transactions.saga.StepCalls;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Function;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorRef;
import org.apiguardian.api.API;

/** The {@link StepCalls} of one node, for all of its definitions. Thread-safe. */
@API(status = API.Status.INTERNAL)
public final class NodeCalls implements StepCalls {
  /** A service, with the conversion of its data. */
  public interface Service {
    CompletionStage<?> perform(String action, String stepId, Facts data);

    static String idempotencyKey(String action, String stepId) {
      return stepId + "/" + action;
    }
  }

  private final Placement placement;
  private final StepRunners runners;
  private final TrackerDelay trackerDelay;
  private final Function<LateSuccess, CompletionStage<Done>> storeLateSuccess;
  private final Queue<ActorRef<Wire>> endpoints = new ArrayDeque<>();
  private final ActorRef<CallProtocol.Message> tracker;

  /**
   * @param storeLateSuccess passes the success to its saga, wherever that runs
   */
  public NodeCalls(
      Placement placement, Function<LateSuccess, CompletionStage<Done>> storeLateSuccess) {
    var system = placement.system();
    this.placement = placement;
    this.runners = new StepRunners(placement);
    this.trackerDelay = new TrackerDelay(Troupe.get(system).node().monotonic());
    this.storeLateSuccess = storeLateSuccess;
    var behavior = CallTracker.create(placement::handOverTo, runners::services, trackerDelay);
    this.tracker =
        system.systemActorOf(
            Actors.resuming(behavior), CallProtocol.ACTOR, placement.sagaDispatcher());
    ShutdownDrain.whenPlanned(system, CallProtocol.ACTOR, this::drain);
    placement.drainOnShutdown("saga-calls", this::drain);
  }

  private synchronized CompletionStage<Done> drain() {
    var drained = new CompletableFuture<Done>();
    placement.startDraining();
    while (!endpoints.isEmpty()) {
      endpoints.remove().tell(new ServiceEndpoint.Stop());
    }
    tracker.tell(new CallProtocol.Drain(drained));
    return drained;
  }

  /** Adds a service, unless one has that name. */
  public synchronized void register(String name, OptionalInt concurrency, Service service) {
    if (!serves(name)) {
      String actor = Placement.actorName(Participant.key(name).name());
      runners.register(name, concurrency, service);
      Pause.of(placement.system()).afterStartup(() -> offer(name, actor));
    }
  }

  private synchronized void offer(String name, String actor) {
    if (!placement.isDraining()) {
      var endpoint =
          new ServiceEndpoint(placement.system(), name, runners, tracker, storeLateSuccess);
      endpoints.add(
          placement
              .system()
              .systemActorOf(
                  Actors.resuming(endpoint.behavior()), actor, placement.sagaDispatcher()));
    }
  }

  @Override
  public boolean serves(String participant) {
    return runners.serves(participant);
  }

  @Override
  public void start(Invocation invocation, Consumer<CallOutcome> listener) {
    trackerDelay.sent();
    tracker.tell(
        new CallProtocol.Start(
            invocation.request().key(),
            invocation.stepId(),
            invocation.isResent(),
            invocation.isFirst(),
            () -> runners.call(invocation),
            outcome -> storeLateSuccess.apply(invocation.succeededLate(outcome)),
            listener,
            Optional.empty()));
  }

  @Override
  public void withdraw(RequestKey request) {
    tracker.tell(new CallProtocol.Withdraw(request));
  }

  @Override
  public void discard(RequestKey request) {
    tracker.tell(new CallProtocol.Discard(request));
  }

  @Override
  public boolean wouldBeLate(SagaDefinition definition, Duration time, Duration spent) {
    List<Backlog> backlogs = runners.backlogs(definition);
    return trackerDelay.makesLate(time, delay -> Backlog.makeLate(backlogs, delay, time, spent));
  }
}
