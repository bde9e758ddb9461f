package dev.troupe.transactions.typedsaga;

import dev.troupe.core.Wire;
import dev.troupe.core.actor.PerSystem;
import dev.troupe.core.calendar.OpenRequests;
import dev.troupe.core.extension.Callbacks;
import dev.troupe.core.extension.DeadLetters;
import dev.troupe.core.extension.JsonValues;
import dev.troupe.core.extension.OutcomeUnknownException;
import dev.troupe.core.extension.RejectedException;
import dev.troupe.core.extension.UnavailableException;
import dev.troupe.core.idempotent.RequestKey;
import dev.troupe.resilience.deadline.Deadline;
import dev.troupe.text.Texts;
import dev.troupe.transactions.placement.Placement;
import dev.troupe.transactions.saga.Choice;
import dev.troupe.transactions.saga.Facts;
import dev.troupe.transactions.saga.Intervention;
import dev.troupe.transactions.saga.LocalStep;
import dev.troupe.transactions.saga.Saga;
import dev.troupe.transactions.saga.SagaStatus;
import dev.troupe.transactions.saga.ShardSurvey;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.pattern.Patterns;
import org.apiguardian.api.API;

/**
 * The sagas of one definition, with data of type {@code T}. A key identifies one saga on all nodes,
 * so every method is safe to retry with the same key and data. Cancelling a stage withdraws a
 * request that has not been sent, but stops no saga. Thread-safe.
 */
@API(status = API.Status.STABLE)
public final class Sagas<T> {

  /** The entry of a saga's {@link Facts} that holds its data. */
  static final String DATA = LocalStep.JSON;

  private static final Duration VERSIONS_TIMEOUT = Duration.ofSeconds(5);

  private static final PerSystem<OpenRequests> OPEN_STARTS =
      new PerSystem<>(system -> new OpenRequests(system, "a saga that is being started"));

  private final String name;
  private final Placement placement;
  private final SagaStarts<T> starts;

  Sagas(String name, JsonValues<T> json, Placement placement, SagaStarts.Version version) {
    this.name = name;
    this.placement = placement;
    this.starts = new SagaStarts<>(placement, name, json, version);
  }

  private <R> CompletionStage<R> call(Function<Resender, CompletionStage<R>> requests) {
    return Resender.call(placement, "saga-" + name, requests);
  }

  /**
   * Starts a saga unless its key is known, and awaits its outcome.
   *
   * @return the saga when it has finished or is parked. Fails like {@link #start}, and with {@link
   *     OutcomeUnknownException} after the timeout, which does not stop the saga
   */
  public CompletionStage<Saga.Standing> run(String key, T data, Duration timeout) {
    var deadline = Deadline.in(placement.system(), Resender.bounded(timeout));
    var request =
        new SagaStarts.Request<>(key, data, Optional.empty(), deadline, starts.mayAwait());
    return call(
        it ->
            starts
                .start(it, request)
                .thenCompose(
                    reply ->
                        reply instanceof Saga.Standing saga && hasOutcome(saga)
                            ? CompletableFuture.completedStage(saga)
                            : await(it, key, deadline)));
  }

  /**
   * Starts a saga unless its key is known.
   *
   * @return completes when the saga is persisted. Fails with {@link RejectedException} if key or
   *     data are invalid or the key belongs to other data, with {@link UnavailableException} if too
   *     many sagas run or are starting or this build contradicts a recorded version, and with
   *     {@link OutcomeUnknownException} after a minute
   */
  public CompletionStage<Done> start(String key, T data) {
    return call(it -> start(it, key, data, Optional.empty()).thenApply(reply -> Done.done()));
  }

  /**
   * Starts a saga unless its key is known, and sends it a signal: for a webhook that may arrive
   * before the start. A new saga is stored together with the signal.
   *
   * @param data the same as in any other start with this key
   * @return fails like {@link #start} and {@link #signal}
   */
  public <V> CompletionStage<Signal.Delivery> startWithSignal(
      String key, T data, Signal<V> signal, V value) {
    return call(
        actor -> {
          var json = JsonValues.of(placement.system(), signal.type());
          var first =
              new Choice.FirstSignal(
                  signal.step(), facts(json, value), signal.fingerprint(placement.system(), value));
          return start(actor, key, data, Optional.of(first))
              .thenCompose(reply -> signal(actor, key, signal, value));
        });
  }

  private CompletionStage<Wire> start(
      Resender actor, String key, T data, Optional<Choice.FirstSignal> signal) {
    var deadline = Deadline.in(placement.system(), Resender.TIMEOUT);
    var request = new SagaStarts.Request<>(key, data, signal, deadline, false);
    return OPEN_STARTS.in(placement.system()).track(starts.start(actor, request));
  }

  private static boolean hasOutcome(Saga.Standing saga) {
    return saga.status().ended() || saga.status() == SagaStatus.PARKED;
  }

  private CompletionStage<Saga.Standing> await(Resender actor, String key, Deadline deadline) {
    return actor
        .<Saga.GetReply>ask(
            replyTo -> new Saga.AwaitEnd(id(key), replyTo),
            deadline.left(),
            () -> unknown(key, "has started, but not finished in time. It continues"))
        .thenCompose(
            reply -> {
              if (!(reply instanceof Saga.Standing saga)) {
                throw unknown(key, "has finished, and was evicted: see troupe.saga.finished-ttl");
              }
              if (hasOutcome(saga)) {
                return CompletableFuture.completedStage(saga);
              }
              if (deadline.hasPassed()) {
                throw unknown(key, "is still " + saga.status());
              }
              // The orchestrator has no room for another waiter.
              return Patterns.after(
                  Resender.INTERVAL, placement.system(), () -> await(actor, key, deadline));
            });
  }

  /**
   * Returns a saga's state; empty if it was never started, or has outlived {@code
   * troupe.saga.finished-ttl}. Without the cluster journal, only the last {@code max-finished}
   * sagas of a shard keep their data and steps.
   */
  public CompletionStage<Optional<Saga.Standing>> find(String key) {
    return call(it -> find(it, id(key)));
  }

  static CompletionStage<Optional<Saga.Standing>> find(Resender actor, RequestKey id) {
    return actor
        .<Saga.GetReply>ask(
            replyTo -> new Saga.Get(id, replyTo),
            Resender.TIMEOUT,
            () -> new UnavailableException("The orchestrator of %s did not reply".formatted(id)))
        .thenApply(reply -> Optional.ofNullable(reply instanceof Saga.Standing it ? it : null));
  }

  /**
   * Returns a step's result, or with the step of {@link SagaFlow#returns} that of the saga, which
   * is kept as long as its outcome.
   *
   * @param saga from {@link #run} or {@link #find}
   * @return empty unless the step has succeeded
   */
  public <R> Optional<R> result(Saga.Standing saga, FlowStep<T, R> step) {
    var results = new TreeMap<String, Facts>();
    saga.steps().forEach(it -> results.put(it.name(), it.results()));
    return new StepResults(placement.system(), results).of(step);
  }

  /**
   * Sends a signal to a saga, which stores it until it reaches its wait. Only the first value
   * counts, but see {@link SagaFlow#repeatFrom}.
   *
   * @return fails with {@link RejectedException} if there is no such saga or its version has no
   *     such signal, and with {@link OutcomeUnknownException} after a minute
   */
  public <V> CompletionStage<Signal.Delivery> signal(String key, Signal<V> signal, V value) {
    return call(it -> signal(it, key, signal, value));
  }

  private <V> CompletionStage<Signal.Delivery> signal(
      Resender actor, String key, Signal<V> signal, V value) {
    var id = id(key);
    var json = JsonValues.of(placement.system(), signal.type());
    var facts = facts(json, value);
    long fingerprint = signal.fingerprint(placement.system(), value);
    return intervene(
            actor,
            key,
            "the signal '%s'".formatted(signal.name()),
            it -> new Intervention.Signal(id, signal.step(), facts, fingerprint, it))
        .thenCompose(
            reply ->
                reply != Signal.Delivery.IGNORED
                    ? CompletableFuture.completedStage(reply)
                    // A shard compares texts, but another build writes the same value differently.
                    : find(actor, id)
                        .thenApply(
                            saga ->
                                saga.flatMap(it -> resultOf(signal.step(), it))
                                    .filter(first -> json.isSame(first, value))
                                    .map(any -> Signal.Delivery.ACCEPTED)
                                    .orElse(reply))
                        .exceptionallyCompose(
                            failure ->
                                CompletableFuture.failedStage(
                                    unknown(
                                        key,
                                        "may have accepted this signal earlier: "
                                            + Callbacks.cause(failure).getMessage()))));
  }

  private static Optional<String> resultOf(String step, Saga.Standing saga) {
    return saga.steps().stream()
        .filter(it -> it.name().equals(step))
        .findFirst()
        .flatMap(it -> it.results().find(DATA));
  }

  /**
   * Compensates a saga, after the current attempts of its steps have ended.
   *
   * @return whether it is compensating or compensated; false once it has requested its pivot, and
   *     while it is parked. Fails like {@link #signal}, and with {@link UnavailableException} if it
   *     must wait for a deploy
   */
  public CompletionStage<Boolean> cancel(String key, String reason) {
    return call(
        actor -> {
          var id = id(key);
          String text = Texts.cut("" + reason, Saga.LONGEST_REASON);
          return intervene(
                  actor, key, "its cancellation", it -> new Intervention.Cancel(id, text, it))
              .thenApply(Signal.Delivery.ACCEPTED::equals);
        });
  }

  private CompletionStage<Signal.Delivery> intervene(
      Resender actor,
      String key,
      String what,
      Function<ActorRef<Intervention.Reply>, Intervention> command) {
    var firstAttempt = Deadline.in(placement.system(), Resender.INTERVAL);
    String late = "may have received %s: its orchestrator did not reply in time".formatted(what);
    var deadline = Deadline.in(placement.system(), Resender.TIMEOUT);
    return askUntilItsTurn(actor, command, deadline, () -> unknown(key, late))
        .thenApply(
            reply ->
                switch (reply.verdict()) {
                  case ACCEPTED -> Signal.Delivery.ACCEPTED;
                  case TOO_LATE -> Signal.Delivery.IGNORED;
                  case EVICTED -> Signal.Delivery.FINISHED;
                  case NO_SUCH_SAGA ->
                      throw RejectedException.byTroupe(
                          about(key, "has not started, or has outlived troupe.saga.finished-ttl"));
                  case NO_SUCH_SIGNAL ->
                      throw RejectedException.byTroupe(
                          about(key, "has a version that does not wait for " + what));
                  case TOO_EARLY ->
                      throw unknown(
                          key,
                          "has not yet accepted %s, because its current round has another value. Send it again later"
                              .formatted(what));
                  case NEEDS_DEPLOY -> {
                    String text =
                        about(
                            key,
                            "cannot be cancelled until its version is deployed, and all nodes have feature level 3");
                    throw firstAttempt.hasPassed()
                        ? new OutcomeUnknownException(text)
                        : new UnavailableException(text);
                  }
                });
  }

  private CompletionStage<Intervention.Reply> askUntilItsTurn(
      Resender actor,
      Function<ActorRef<Intervention.Reply>, Intervention> command,
      Deadline deadline,
      Supplier<RuntimeException> onTimeout) {
    return actor
        .ask(command, deadline.left(), onTimeout)
        .thenCompose(
            reply ->
                reply.verdict() == Intervention.Verdict.TOO_EARLY
                        && deadline.left().compareTo(Resender.INTERVAL.multipliedBy(2)) > 0
                    ? Patterns.after(
                        Resender.INTERVAL,
                        placement.system(),
                        () -> askUntilItsTurn(actor, command, deadline, onTimeout))
                    : CompletableFuture.completedStage(reply));
  }

  /**
   * Returns the sagas that are parked or wait for a deploy, with their keys as ids. Dropping one
   * abandons it, without compensation.
   */
  public DeadLetters deadLetterQueue() {
    return new ParkedSagas(placement, name, "the dead-letter queue");
  }

  /** Returns the orchestrator's actor, with which an operator lists, resumes and abandons sagas. */
  public ActorRef<Saga.Command> orchestrator() {
    return placement
        .<Saga.Command>find("saga-" + name)
        .orElseGet(() -> placement.system().deadLetters());
  }

  /** Returns a saga's events, if the journal still has them: see {@link SagaEvents#read}. */
  @API(status = API.Status.INTERNAL)
  public static CompletionStage<List<Saga.Event>> history(Sagas<?> sagas, RequestKey id) {
    return sagas.call(any -> SagaEvents.read(sagas.placement, "saga-" + sagas.name, id));
  }

  /** Returns the unfinished sagas per version. */
  @API(status = API.Status.INTERNAL)
  public static CompletionStage<List<ShardSurvey.Version>> versions(Sagas<?> sagas) {
    return sagas.call(it -> SurveyQuery.versions(it, VERSIONS_TIMEOUT));
  }

  /** Includes the definition, so that participants can tell sagas of different kinds apart. */
  private RequestKey id(String key) {
    return checkedId(name + ":", key);
  }

  static RequestKey checkedId(String prefix, String key) {
    int limit = Saga.LONGEST_CLIENT - prefix.length();
    if (key == null || key.isBlank() || !Texts.cut(key, limit).equals(key)) {
      throw RejectedException.byTroupe(
          "Invalid key: use 1 to %d characters of valid Unicode".formatted(limit));
    }
    return RequestKey.of(prefix + key);
  }

  static <T> Facts facts(JsonValues<T> json, T data) {
    try {
      return Facts.of(DATA, json.write(data));
    } catch (IllegalArgumentException e) {
      throw RejectedException.byTroupe("The saga's data is too large: " + e.getMessage());
    }
  }

  private OutcomeUnknownException unknown(String key, String what) {
    return new OutcomeUnknownException(about(key, what));
  }

  private String about(String key, String what) {
    return about(name, key, what);
  }

  static String about(String name, String key, String what) {
    return "The saga '%s' with the key '%s' %s".formatted(name, key, what);
  }
}
