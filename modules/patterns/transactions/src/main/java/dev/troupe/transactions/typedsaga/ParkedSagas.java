package dev.troupe.transactions.typedsaga;

import dev.troupe.core.calendar.LateRetries;
import dev.troupe.core.extension.DeadLetters;
import dev.troupe.core.extension.OutcomeUnknownException;
import dev.troupe.core.extension.Troupe;
import dev.troupe.core.extension.UnavailableException;
import dev.troupe.core.idempotent.RequestKey;
import dev.troupe.core.runner.StageTracker;
import dev.troupe.transactions.placement.Placement;
import dev.troupe.transactions.saga.DefinitionCatalog.Consult;
import dev.troupe.transactions.saga.DefinitionCatalog.Found;
import dev.troupe.transactions.saga.Remedies;
import dev.troupe.transactions.saga.Saga;
import dev.troupe.transactions.saga.SagaStatus;
import dev.troupe.transactions.saga.StepStatus;
import dev.troupe.transactions.saga.StopNotes;
import dev.troupe.transactions.typedsaga.ResumedSteps.Repeated;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import org.apache.pekko.actor.typed.ActorRef;

/** The dead letters of a definition, through the operator commands of {@link Saga}. */
record ParkedSagas(Placement placement, String name, String operator, boolean isConfirmed)
    implements DeadLetters {

  private static final Set<StepStatus> FAILED =
      EnumSet.of(StepStatus.REFUSED, StepStatus.UNKNOWN, StepStatus.COMPENSATION_FAILED);

  @Override
  public CompletionStage<List<Entry>> list(int max) {
    return call(
        actor ->
            forEach(
                actor,
                max,
                saga -> Sagas.find(actor, saga.id()).thenApply(it -> it.map(this::entry))));
  }

  private Entry entry(Saga.Standing saga) {
    return new Entry(
        saga.id().client().replaceFirst("^" + name + ":", ""),
        saga.facts().find(Sagas.DATA).orElse(""),
        saga.note(),
        saga.status() != SagaStatus.PARKED
            ? 0
            : saga.steps().stream()
                .filter(it -> FAILED.contains(it.status()))
                .mapToInt(Saga.StepStanding::attempts)
                .max()
                .orElse(0));
  }

  @Override
  public CompletionStage<Boolean> retry(String key) {
    return change(key, /* checksAge= */ !isConfirmed, this::resume);
  }

  @Override
  public DeadLetters confirmed() {
    return new ParkedSagas(placement, name, operator, true);
  }

  /** Fails if resuming this saga needs a confirmation. */
  CompletionStage<?> checkAge(Saga.Standing saga) {
    return call(actor -> ageCheck(actor).thenAccept(it -> it.accept(saga)));
  }

  private CompletionStage<Consumer<Saga.Standing>> ageCheck(Resender actor) {
    var retries = lateRetries();
    return catalog(actor)
        .thenApply(found -> saga -> ResumedSteps.check(saga, retries, found.longKeysSince()));
  }

  private CompletionStage<Found> catalog(Resender actor) {
    return actor.ask(
        it -> new Consult(List.of(), Optional.empty(), it), Resender.TIMEOUT, this::noReply);
  }

  private LateRetries lateRetries() {
    return LateRetries.of(placement.system(), Troupe.get(placement.system()).node());
  }

  /** Fails if {@link #retryAll} needs a confirmation. */
  CompletionStage<?> checkAges() {
    return isConfirmed
        ? CompletableFuture.completedStage(List.of())
        : call(actor -> catalog(actor).thenCompose(it -> checkEach(actor, it.longKeysSince())));
  }

  /**
   * @param longKeysSince empty while a shard may run version 0.5, which has no reversals
   */
  private CompletionStage<Void> checkEach(Resender actor, Optional<Instant> longKeysSince) {
    var retries = lateRetries();
    Function<Saga.Standing, List<Repeated>> check =
        saga -> {
          ResumedSteps.check(saga, retries, longKeysSince);
          return longKeysSince.isPresent() ? ResumedSteps.risky(saga, retries.now()) : List.of();
        };
    return forEach(
            actor,
            Integer.MAX_VALUE,
            saga ->
                Sagas.find(actor, saga.id())
                    .thenApply(it -> it.filter(this::isResumedInBulk).map(check).orElse(List.of()))
                    .thenCompose(steps -> ifFlowHasReversal(actor, saga.id(), steps)))
        .thenApply(all -> all.stream().flatMap(List::stream).toList())
        .thenAccept(steps -> ResumedSteps.requireNone(steps, retries.now()));
  }

  /**
   * Other flows are resumed without a confirmation, as in version 0.6. The shard is asked, because
   * this node may not have the flow.
   */
  private CompletionStage<Optional<List<Repeated>>> ifFlowHasReversal(
      Resender actor, RequestKey id, List<Repeated> steps) {
    return steps.isEmpty()
        ? CompletableFuture.completedStage(Optional.empty())
        : actor
            .<Remedies>ask(it -> new Remedies.GetRemedies(id, it), Resender.TIMEOUT, this::noReply)
            .thenApply(it -> Optional.of(steps).filter(_ -> it.hasReversal()));
  }

  private Saga.Command resume(RequestKey id, ActorRef<Saga.OperatorReply> replyTo) {
    return new Saga.Resume(id, operator, replyTo);
  }

  @Override
  public CompletionStage<Integer> retryAll() {
    return call(
        actor ->
            checkAges()
                .thenCompose(
                    any ->
                        forEach(actor, Integer.MAX_VALUE, saga -> resumeOnce(actor, saga))
                            .thenApply(List::size)
                            .exceptionallyCompose(
                                failure -> CompletableFuture.failedStage(unknown()))));
  }

  private boolean isResumedInBulk(Saga.Standing saga) {
    return !ResumedSteps.needsOwnCommand(saga, lateRetries().now());
  }

  /** The list of parked sagas lacks the steps, so they are read where their age matters. */
  private CompletionStage<Boolean> isResumedInBulk(Resender actor, Saga.Summary saga) {
    if (StopNotes.isStopped(saga.status(), saga.note())) {
      return CompletableFuture.completedStage(false);
    }
    return StopNotes.isInDoubt(saga.note())
        ? Sagas.find(actor, saga.id()).thenApply(it -> it.filter(this::isResumedInBulk).isPresent())
        : CompletableFuture.completedStage(true);
  }

  /** Returns empty unless the saga was resumed. */
  private CompletionStage<Optional<Saga.OperatorReply>> resumeOnce(
      Resender actor, Saga.Summary saga) {
    return isResumedInBulk(actor, saga)
        .thenCompose(
            isResumed ->
                isResumed
                    ? actor
                        .<Saga.OperatorReply>askOnce(it -> resume(saga.id(), it), this::unknown)
                        .thenApply(it -> Optional.of(it).filter(Saga.Accepted.class::isInstance))
                    : CompletableFuture.completedStage(Optional.empty()));
  }

  @Override
  public CompletionStage<Boolean> drop(String key) {
    return change(
        key,
        /* checksAge= */ false,
        (id, replyTo) -> new Saga.Abandon(id, operator, "dropped", replyTo));
  }

  /** A parked saga has effects that only an operator can repair. */
  @Override
  public Optional<Duration> retention() {
    return Optional.empty();
  }

  /** The commands are not idempotent, so each is sent once, after the orchestrator has replied. */
  private CompletionStage<Boolean> change(
      String key,
      boolean checksAge,
      BiFunction<RequestKey, ActorRef<Saga.OperatorReply>, Saga.Command> command) {
    return call(
        actor -> {
          var id = Sagas.checkedId(name + ":", key);
          return Sagas.find(actor, id)
              .thenCompose(
                  found ->
                      checksAge
                          ? ageCheck(actor).thenAccept(found::ifPresent)
                          : CompletableFuture.completedStage(null))
              .thenCompose(
                  any ->
                      actor.<Saga.OperatorReply>askOnce(it -> command.apply(id, it), this::unknown))
              .thenApply(
                  reply -> {
                    if (reply instanceof Saga.NotRegistered it) {
                      throw new UnavailableException(
                          "The saga %s needs version %d of its definition: deploy that first"
                              .formatted(id, it.version()));
                    }
                    return reply instanceof Saga.Accepted;
                  });
        });
  }

  /** Applies the action to one page at a time, and collects its results. */
  private <R> CompletionStage<List<R>> forEach(
      Resender actor, int max, Function<Saga.Summary, CompletionStage<Optional<R>>> action) {
    return forEach(actor, Optional.empty(), max, new ArrayList<>(), action);
  }

  private <R> CompletionStage<List<R>> forEach(
      Resender actor,
      Optional<RequestKey> after,
      int max,
      List<R> results,
      Function<Saga.Summary, CompletionStage<Optional<R>>> action) {
    return actor
        .<Saga.Page>ask(
            it -> new Saga.ListSagas(Optional.of(SagaStatus.PARKED), after, max, it),
            Resender.TIMEOUT,
            this::noReply)
        .thenCompose(
            page -> {
              CompletionStage<List<R>> all = CompletableFuture.completedStage(results);
              for (var saga : page.sagas()) {
                all =
                    all.thenCombine(
                        action.apply(saga),
                        (list, result) -> {
                          result.ifPresent(list::add);
                          return list;
                        });
              }
              int left = max - page.sagas().size();
              return page.more() && left > 0
                  ? all.thenCompose(
                      list ->
                          forEach(
                              actor, Optional.of(page.sagas().getLast().id()), left, list, action))
                  : all;
            });
  }

  private <R> CompletionStage<R> call(Function<Resender, CompletionStage<R>> requests) {
    return StageTracker.track(() -> Resender.call(placement, "saga-" + name, requests));
  }

  private UnavailableException noReply() {
    return new UnavailableException("The orchestrator of '%s' did not reply".formatted(name));
  }

  private OutcomeUnknownException unknown() {
    return new OutcomeUnknownException(
        "The orchestrator of '%s' did not reply. List its dead letters to see what has changed"
            .formatted(name));
  }
}
