package dev.troupe.transactions.typedsaga;

import dev.troupe.core.Wire;
import dev.troupe.core.actor.PerSystem;
import dev.troupe.core.calendar.OpenRequests;
import dev.troupe.core.extension.DeadLetters;
import dev.troupe.core.extension.JsonValues;
import dev.troupe.core.extension.OutcomeUnknownException;
import dev.troupe.core.extension.RejectedException;
import dev.troupe.core.extension.UnavailableException;
import dev.troupe.core.idempotent.RequestKey;
import dev.troupe.core.runner.OwnKey;
import dev.troupe.core.runner.StageTracker;
import dev.troupe.core.runner.TransactionCheck;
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
import dev.troupe.transactions.typedsaga.SagaRepairs.Settlement;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.pattern.Patterns;
import org.apiguardian.api.API;

/**
 * The sagas of one definition, with data of type {@code T}. A key identifies one saga on all nodes,
 * so every method is safe to retry with the same key and data; a signal to a repeated wait also
 * needs an {@linkplain Signal.Identified id}. Cancelling a stage withdraws a request that has not
 * been sent, but stops no saga. Thread-safe.
 *
 * <p>No method joins a database transaction: see {@code troupe.calls.in-transaction}.
 */
@API(status = API.Status.STABLE)
public final class Sagas<T> {

  /** The entry of a saga's {@link Facts} that holds its data. */
  static final String DATA = LocalStep.JSON;

  static final String NOT_FOUND = "has not started, or has outlived troupe.saga.finished-ttl";

  /** Stands in a saga's history for the caller of a method that an operator would use. */
  private static final String CALLER = "the application";

  private static final Duration VERSIONS_TIMEOUT = Duration.ofSeconds(5);

  private static final PerSystem<OpenRequests> OPEN_STARTS =
      new PerSystem<>(system -> new OpenRequests(system, "a saga that is being started"));

  private final String name;
  private final Placement placement;
  private final SagaStarts<T> starts;
  private final ShardQueues queues;
  private final SagaRepairs repairs;

  Sagas(
      String name,
      JsonValues<T> json,
      Placement placement,
      SagaStarts.Version version,
      SagaRepairs repairs) {
    this.name = name;
    this.placement = placement;
    this.starts = new SagaStarts<>(placement, name, json, version);
    this.queues = ShardQueues.of(name, placement);
    this.repairs = repairs;
  }

  private void checkTransaction(String method) {
    TransactionCheck.of(placement.system()).check(method, name);
  }

  private <R> CompletionStage<R> call(Function<Resender, CompletionStage<R>> requests) {
    return StageTracker.track(() -> Resender.call(placement, "saga-" + name, requests));
  }

  /**
   * Starts a saga unless its key is known, and awaits its outcome.
   *
   * @return the saga when it has finished or is parked. Fails like {@link #start}, and with {@link
   *     OutcomeUnknownException} after the timeout, which does not stop the saga. A saga that would
   *     miss the timeout only because of a backlog is not started
   */
  public CompletionStage<Saga.Standing> run(String key, T data, Duration timeout) {
    checkTransaction("Sagas.run");
    // A step that drops this stage awaits only the start, which therefore needs its own reply.
    boolean needsOutcome = StageTracker.currentItem().isEmpty();
    boolean awaits = needsOutcome && starts.mayAwait(timeout);
    var deadline = Deadline.in(placement.system(), Resender.bounded(timeout));
    var request =
        new SagaStarts.Request<>(
            key, OwnKey.of(key), data, Optional.empty(), timeout, deadline, needsOutcome, awaits);
    return StageTracker.trackUntilReleased(release -> run(request, release));
  }

  private CompletionStage<Saga.Standing> run(SagaStarts.Request<T> request, Runnable onStarted) {
    return call(
        it ->
            starts
                .start(it, request)
                .thenCompose(
                    reply -> {
                      onStarted.run();
                      return reply instanceof Saga.Standing saga && hasOutcome(saga)
                          ? CompletableFuture.completedStage(saga)
                          : await(it, request.key(), request.deadline());
                    }));
  }

  /**
   * Starts a saga unless its key is known. If a step passes its own {@link
   * SagaContext#idempotencyKey}, the first start of each attempt accepts the saga of an earlier
   * attempt, even with other data.
   *
   * @return completes when the saga is persisted. Fails with {@link RejectedException} if key or
   *     data are invalid or the key belongs to other data, with {@link UnavailableException} if too
   *     many sagas run or are starting or this build contradicts a recorded version, and with
   *     {@link OutcomeUnknownException} after a minute
   */
  public CompletionStage<Done> start(String key, T data) {
    checkTransaction("Sagas.start");
    var ownKey = OwnKey.of(key);
    return call(
        it -> start(it, key, ownKey, data, Optional.empty()).thenApply(reply -> Done.done()));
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
    return startAndSend(key, data, signal, value, Optional.empty());
  }

  /**
   * Starts a saga unless its key is known, and sends it a {@linkplain #signal(String, Signal,
   * Object, String) signal with an id}.
   */
  public <V> CompletionStage<Signal.Delivery> startWithSignal(
      String key, T data, Signal<V> signal, V value, String id) {
    return startAndSend(key, data, signal, value, Optional.of(() -> id));
  }

  private <V> CompletionStage<Signal.Delivery> startAndSend(
      String key, T data, Signal<V> signal, V value, Optional<Signal.Identified> id) {
    checkTransaction("Sagas.startWithSignal");
    var ownKey = OwnKey.of(key);
    return call(
        actor -> {
          var sender = sender(actor, key, signal, value, id);
          return sender.inTurn(
              () ->
                  start(actor, key, ownKey, data, Optional.of(sender.asFirstSignal()))
                      .thenCompose(reply -> sender.send()));
        });
  }

  private CompletionStage<Wire> start(
      Resender actor, String key, OwnKey ownKey, T data, Optional<Choice.FirstSignal> signal) {
    var deadline = Deadline.in(placement.system(), Resender.TIMEOUT);
    var request =
        new SagaStarts.Request<>(
            key, ownKey, data, signal, Resender.TIMEOUT, deadline, false, false);
    return OPEN_STARTS.in(placement.system()).track(starts.start(actor, request));
  }

  private static boolean hasOutcome(Saga.Standing saga) {
    return saga.status().ended() || saga.status() == SagaStatus.PARKED;
  }

  private CompletionStage<Saga.Standing> await(Resender actor, String key, Deadline deadline) {
    return actor
        .among(Resends.ofHeld(actor.target() + "/await", placement.system()))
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
   * sagas of a shard keep their data and steps. A large saga may lose them as soon as it has
   * finished.
   */
  public CompletionStage<Optional<Saga.Standing>> find(String key) {
    return StageTracker.droppable(
        call(actor -> queues.read(actor, id(key), it -> find(it, id(key)))));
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
   * <p>The step is found by its name, so this also reads a saga of another version of the flow,
   * provided that the result's type is the same.
   *
   * @param saga from {@link #run} or {@link #find}
   * @return empty unless the step has succeeded
   */
  public <R> Optional<R> result(Saga.Standing saga, FlowStep<T, R> step) {
    var results = new TreeMap<String, Facts>();
    saga.steps().forEach(it -> results.put(it.name(), it.results()));
    return new StepResults(
            placement.system(), results.keySet(), it -> results.getOrDefault(it, Facts.NONE))
        .of(step);
  }

  /**
   * Sends a signal to a saga, which stores it until it reaches its wait. Only the first value
   * counts, but see {@link SagaFlow#repeatFrom}. The values that one node sends for one signal of a
   * saga arrive in the order of the calls.
   *
   * @return fails with {@link RejectedException} if there is no such saga or its version has no
   *     such signal, and with {@link OutcomeUnknownException} after a minute
   */
  public <V> CompletionStage<Signal.Delivery> signal(String key, Signal<V> signal, V value) {
    return send(key, signal, value, Optional.empty());
  }

  /**
   * Sends a signal with an id, for a value that is not {@link Signal.Identified}.
   *
   * @param id of what has happened, such as a payment: the same for each message about it, which
   *     must also have the same value. A repeated wait counts an id once, and any other ignores a
   *     signal with a second id
   */
  public <V> CompletionStage<Signal.Delivery> signal(
      String key, Signal<V> signal, V value, String id) {
    return send(key, signal, value, Optional.of(() -> id));
  }

  private <V> CompletionStage<Signal.Delivery> send(
      String key, Signal<V> signal, V value, Optional<Signal.Identified> id) {
    checkTransaction("Sagas.signal");
    return callUntrackedInOwnStep(
        key,
        actor -> {
          var sender = sender(actor, key, signal, value, id);
          return sender.inTurn(() -> queues.afterStart(id(key), sender::send));
        });
  }

  /** A signal can wait for its saga's next round, so a step of that saga must not wait for it. */
  private <R> CompletionStage<R> callUntrackedInOwnStep(
      String key, Function<Resender, CompletionStage<R>> requests) {
    boolean isOwnStep =
        StageTracker.currentItem()
            .filter(it -> it.startsWith(name + ":" + key + "/1/"))
            .isPresent();
    return isOwnStep ? Resender.call(placement, "saga-" + name, requests) : call(requests);
  }

  private <V> SignalSender<V> sender(
      Resender actor, String key, Signal<V> signal, V value, Optional<Signal.Identified> id) {
    return new SignalSender<>(actor, id(key), about(key, ""), signal, value, id);
  }

  /**
   * Compensates a saga, after the current attempts of its steps have ended.
   *
   * @return whether it has turned back; false once it has requested its pivot, and while a failed
   *     compensation or a late success has parked it. Any other parked one compensates when it is
   *     resumed. Fails like {@link #signal}, and with {@link UnavailableException} if it must wait
   *     for a deploy
   */
  public CompletionStage<Boolean> cancel(String key, String reason) {
    return call(actor -> queues.afterStart(id(key), () -> cancel(actor, key, reason)));
  }

  private CompletionStage<Boolean> cancel(Resender actor, String key, String reason) {
    var id = id(key);
    String text = Texts.cut("" + reason, Saga.LONGEST_REASON);
    var firstAttempt = Deadline.in(placement.system(), Resender.INTERVAL);
    return actor
        .<Intervention.Reply>ask(
            it -> new Intervention.Cancel(id, text, it),
            Resender.TIMEOUT,
            () ->
                unknown(
                    key,
                    "may have received its cancellation: its orchestrator did not reply in time"))
        .thenApply(it -> isCancelled(key, it.verdict(), firstAttempt.hasPassed()));
  }

  private boolean isCancelled(String key, Intervention.Verdict verdict, boolean wasResent) {
    if (verdict == Intervention.Verdict.NO_SUCH_SAGA) {
      throw RejectedException.byTroupe(about(key, NOT_FOUND));
    } else if (verdict == Intervention.Verdict.NEEDS_DEPLOY) {
      String text = about(key, "cannot be cancelled until its version is deployed");
      throw wasResent ? new OutcomeUnknownException(text) : new UnavailableException(text);
    }
    return verdict == Intervention.Verdict.ACCEPTED;
  }

  /**
   * Parks an unfinished saga, so that nothing more is sent for it. An open attempt goes on, and its
   * outcome is stored. Then settle steps, and resume or abandon it with {@link #deadLetterQueue}.
   *
   * @return completes when it is parked. Fails with {@link RejectedException} if it is unknown or
   *     has finished, with {@link UnavailableException} if its shard is unreachable or runs Troupe
   *     0.5, and with {@link OutcomeUnknownException} if the reply is lost: the command is sent
   *     once
   */
  public CompletionStage<Done> stop(String key, String reason) {
    return repairs.stop(key, CALLER, reason);
  }

  /**
   * Records that the effect of a failed or unfinished step stands. The saga stays parked.
   *
   * @param step its name in {@link Saga.Standing#steps}, such as {@code charge}, {@code charge#3}
   *     in a third round, or {@code reserve[0]} for an element
   * @return fails like {@link #stop}; with {@link RejectedException} if the saga is not parked, or
   *     the step's state does not allow it, or it needs a result; and with {@link
   *     UnavailableException} while an attempt of the step is open or its version is not deployed
   */
  public CompletionStage<Done> settleAsDone(String key, String step, String reason) {
    return repairs.settle(key, new Settlement(step, true, Optional.empty()), CALLER, reason);
  }

  /**
   * Like {@link #settleAsDone(String, String, String)}, for a step with a result. This node must
   * have the saga's version.
   *
   * @param result of the class that the step declares, or the {@link Facts} of a participant
   */
  public CompletionStage<Done> settleAsDone(String key, String step, String reason, Object result) {
    return repairs.settle(
        key, new Settlement(step, true, Optional.of(any -> result)), CALLER, reason);
  }

  /**
   * Records that a step never had an effect, or was undone by hand, so its compensation will not
   * run. The saga stays parked; resuming it compensates its other steps. A step after the pivot
   * cannot be undone.
   *
   * @return fails like {@link #settleAsDone(String, String, String)}
   */
  public CompletionStage<Done> settleAsUndone(String key, String step, String reason) {
    return repairs.settle(key, new Settlement(step, false, Optional.empty()), CALLER, reason);
  }

  /**
   * Returns the sagas that are parked or wait for a deploy, with their keys as ids. Dropping one
   * abandons it, without compensation. {@code retryAll} skips those that were {@linkplain #stop
   * stopped} or settled, because an operator may be repairing them by hand. In a flow that uses
   * {@code reversedBy}, it also needs a {@linkplain DeadLetters#confirmed confirmation} to retry a
   * step that may have had an effect, once that is an hour old.
   */
  public DeadLetters deadLetterQueue() {
    return new ParkedSagas(placement, name, "the dead-letter queue", false);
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
      throw RejectedException.byTroupe(
          "The %s is too large for a saga: ".formatted(json.type().getSimpleName())
              + e.getMessage());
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
