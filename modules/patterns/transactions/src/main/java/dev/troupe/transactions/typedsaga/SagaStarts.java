package dev.troupe.transactions.typedsaga;

import dev.troupe.core.Wire;
import dev.troupe.core.actor.Actors;
import dev.troupe.core.extension.JsonValues;
import dev.troupe.core.extension.OutcomeUnknownException;
import dev.troupe.core.extension.RejectedException;
import dev.troupe.core.extension.UnavailableException;
import dev.troupe.core.idempotent.RequestKey;
import dev.troupe.core.monitoring.Monitoring;
import dev.troupe.core.monitoring.StoredContext;
import dev.troupe.core.runner.OwnKey;
import dev.troupe.resilience.deadline.Deadline;
import dev.troupe.transactions.placement.Placement;
import dev.troupe.transactions.saga.Choice;
import dev.troupe.transactions.saga.Facts;
import dev.troupe.transactions.saga.LocalStep;
import dev.troupe.transactions.saga.Outline;
import dev.troupe.transactions.saga.Saga;
import dev.troupe.transactions.saga.SagaSize;
import dev.troupe.transactions.saga.SpreadOrchestrator.Begin;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import org.apache.pekko.Done;

/**
 * Sends the starts of one handle, each with the version that the handle has chosen. Thread-safe.
 */
final class SagaStarts<T> {
  interface Version {
    /**
     * Completes empty if the journal has not replied yet, and fails with {@link
     * UnavailableException} if no saga may start.
     */
    CompletionStage<Optional<Outline>> outline();
  }

  /**
   * @param needsOutcome whether the caller awaits the outcome within its timeout
   * @param awaits whether the reply to a new start may be the saga's outcome
   */
  record Request<T>(
      String key,
      OwnKey ownKey,
      T data,
      Optional<Choice.FirstSignal> signal,
      Duration timeout,
      Deadline deadline,
      boolean needsOutcome,
      boolean awaits) {}

  private record Answer(Wire reply, boolean wasResent) {}

  /** A caller that waits less wants a quick answer if there is one, and the saga stored anyway. */
  private static final Duration MIN_PATIENCE = Duration.ofSeconds(5);

  private final Placement placement;
  private final String name;
  private final JsonValues<T> json;
  private final Version version;
  private final ShardQueues queues;

  SagaStarts(Placement placement, String name, JsonValues<T> json, Version version) {
    this.placement = placement;
    this.name = name;
    this.json = json;
    this.version = version;
    this.queues = ShardQueues.of(name, placement);
  }

  boolean mayAwait(Duration timeout) {
    return placement.isUpgraded("saga-" + name) && queues.mayAwait(Resender.bounded(timeout));
  }

  /** Completes with a successful {@link Saga.StartReply}, or with the saga's state. */
  CompletionStage<Wire> start(Resender actor, Request<T> request) {
    RequestKey id = Sagas.checkedId(name + ":", request.key());
    // The queue must see a rejection as an answer, because its delay shows the load too.
    return queues
        .start(actor, id, request, () -> prepare(actor, id, request))
        .thenApply(
            it ->
                it.reply() instanceof Saga.StartReply reply
                    ? checked(reply, request, it.wasResent())
                    : it.reply());
  }

  /** Encodes the data at once, because the caller may change it while the start waits. */
  private CompletionStage<Function<Resender, CompletionStage<Answer>>> prepare(
      Resender actor, RequestKey id, Request<T> request) {
    Facts data = Sagas.facts(json, request.data());
    if (!request.ownKey().admit(scope(), data)) {
      throw hasOtherData(request);
    }

    Facts facts = withTrace(data);
    return outlineBefore(request.deadline())
        .thenCompose(it -> whenReadable(actor, facts, request).thenApply(any -> it))
        .thenApply(it -> inTurn -> send(inTurn, request, id, facts, choice(it, request)));
  }

  private CompletionStage<Done> whenReadable(Resender actor, Facts data, Request<T> request) {
    Facts signal = request.signal().map(Choice.FirstSignal::value).orElse(Facts.NONE);
    return LargeValues.whenReadable(actor, data)
        .thenCompose(any -> LargeValues.whenReadable(actor, signal));
  }

  private CompletionStage<Outline> outlineBefore(Deadline deadline) {
    var outline = new CompletableFuture<Outline>();
    askFor(outline);
    if (outline.isDone()) {
      return outline;
    }

    var timeout =
        Actors.schedule(
            placement.system(),
            Resender.bounded(deadline.left()),
            () -> outline.completeExceptionally(noCatalog(name)));
    return outline.whenComplete((any, failure) -> timeout.cancel());
  }

  /** All callers share an attempt, which may time out long before this caller does. */
  private void askFor(CompletableFuture<Outline> outline) {
    version
        .outline()
        .whenComplete(
            (found, failure) -> {
              if (failure != null) {
                outline.completeExceptionally(failure);
              } else if (found.isPresent()) {
                outline.complete(found.get());
              } else if (!outline.isDone()) {
                Actors.schedule(placement.system(), Resender.INTERVAL, () -> askFor(outline));
              }
            });
  }

  static UnavailableException noCatalog(String name) {
    return new UnavailableException(
        "This call has started no saga '%s': its orchestrator did not reply in time. Check that a node runs it, and that the journal is available"
            .formatted(name));
  }

  private Choice choice(Outline outline, Request<T> request) {
    var unknown = request.signal().filter(it -> !outline.steps().contains(it.step()));
    if (unknown.isPresent()) {
      String problem =
          "was not started: version %d does not wait for the %s"
              .formatted(outline.version(), LocalStep.label(unknown.get().step()));
      throw RejectedException.byTroupe(Sagas.about(name, request.key(), problem));
    }
    boolean isPatient = request.needsOutcome() && request.timeout().compareTo(MIN_PATIENCE) > 0;
    long patience = isPatient ? Resender.bounded(request.timeout()).toMillis() : 0;
    long queued = Math.max(0, patience - request.deadline().left().toMillis());
    return new Choice(outline, request.signal(), patience, queued);
  }

  private CompletionStage<Answer> send(
      Resender actor, Request<T> request, RequestKey id, Facts facts, Choice choice) {
    var wasResent = new AtomicBoolean();
    return actor
        .<Wire>ask(
            it -> new Begin(new Saga.Start(id, name, facts, it.narrow()), choice, request.awaits()),
            Optional.of(
                it -> {
                  wasResent.set(true);
                  return new Begin(((Begin) it).start(), choice, false);
                }),
            request.deadline().left(),
            () -> unknown(request, "may have started: its orchestrator did not reply in time"))
        .thenApply(reply -> new Answer(reply, wasResent.get()));
  }

  private Saga.StartReply checked(Saga.StartReply reply, Request<T> request, boolean wasResent) {
    String key = request.key();
    return switch (reply) {
      case Saga.Started it -> it;
      case Saga.AlreadyStarted it -> it;
      // Equal sets and maps can have different JSON.
      case Saga.Conflict it
          when it.facts().find(Sagas.DATA).filter(first -> isSame(first, request)).isPresent() ->
          it;
      case Saga.Conflict it when request.ownKey().adoptEarlier(scope()) -> it;
      case Saga.Conflict it -> throw hasOtherData(request);
      case Saga.StartExpired it -> throw unknown(request, "finished too long ago to be known");
      case Saga.NoSuchDefinition it ->
          throw RejectedException.byTroupe(Sagas.about(name, key, "has no definition"));
      case Saga.Overloaded it when wasResent ->
          throw unknown(request, "may yet start, but the orchestrator is at " + it.limit());
      case Saga.Overloaded it ->
          throw new UnavailableException(
              Sagas.about(name, key, "was not started: reached " + it.limit()));
    };
  }

  private String scope() {
    return "saga/" + name;
  }

  private RejectedException hasOtherData(Request<T> request) {
    return RejectedException.byTroupe(
        Sagas.about(name, request.key(), "exists with other data: use another key"));
  }

  private boolean isSame(String first, Request<T> request) {
    try {
      return json.isSame(first, request.data());
    } catch (RejectedException unreadable) {
      throw unknown(
          request, "exists, with data that this build cannot compare: " + unreadable.getMessage());
    }
  }

  /** A retry from another trace is a conflict with the same data, which counts as a repetition. */
  private Facts withTrace(Facts data) {
    Optional<String> trace = Monitoring.get(placement.system()).spans().current();
    if (trace.isEmpty()) {
      return data;
    }
    Facts whole = SagaSize.withIfSpace(data, LocalStep.TRACE, trace.get());
    return whole.has(LocalStep.TRACE)
        ? whole
        : SagaSize.withIfSpace(data, LocalStep.TRACE, StoredContext.withoutBaggage(trace.get()));
  }

  private OutcomeUnknownException unknown(Request<T> request, String what) {
    return new OutcomeUnknownException(Sagas.about(name, request.key(), what));
  }
}
