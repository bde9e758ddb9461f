package dev.troupe.transactions.typedsaga;

import com.typesafe.config.ConfigValueFactory;
import dev.troupe.core.Wire;
import dev.troupe.core.extension.DeadLetters;
import dev.troupe.core.extension.Handles;
import dev.troupe.core.extension.JsonValues;
import dev.troupe.core.extension.OutcomeUnknownException;
import dev.troupe.core.extension.RejectedException;
import dev.troupe.core.extension.UnavailableException;
import dev.troupe.core.idempotent.RequestKey;
import dev.troupe.resilience.deadline.Deadline;
import dev.troupe.text.Texts;
import dev.troupe.transactions.calls.NodeCalls;
import dev.troupe.transactions.placement.Placement;
import dev.troupe.transactions.saga.Definitions;
import dev.troupe.transactions.saga.Facts;
import dev.troupe.transactions.saga.Intervention;
import dev.troupe.transactions.saga.LocalStep;
import dev.troupe.transactions.saga.Saga;
import dev.troupe.transactions.saga.SagaDefinition;
import dev.troupe.transactions.saga.SagaSettings;
import dev.troupe.transactions.saga.SagaStatus;
import dev.troupe.transactions.saga.SpreadOrchestrator;
import dev.troupe.transactions.saga.Stage;
import dev.troupe.transactions.saga.Step;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.pattern.Patterns;
import org.apiguardian.api.API;

/**
 * The sagas of one definition, with data of type {@code T}. A key identifies one saga on all nodes,
 * so every method is safe to retry with the same key and data. Cancelling a stage withdraws a
 * request that has not been sent, but stops no saga. Thread-safe.
 */
@API(status = API.Status.EXPERIMENTAL)
public final class Sagas<T> {

  /** The entry of a saga's {@link Facts} that holds its data. */
  static final String DATA = LocalStep.JSON;

  private final String name;
  private final JsonValues<T> json;
  private final Placement placement;
  private final PendingStarts starts;
  private final ActorRef<Saga.Command> orchestrator;

  private Sagas(
      String name, JsonValues<T> json, Placement placement, ActorRef<Saga.Command> orchestrator) {
    this.name = name;
    this.json = json;
    this.placement = placement;
    this.starts = PendingStarts.of(name, placement.system());
    this.orchestrator = orchestrator;
    Handles.register(placement.system(), name, this);
  }

  @API(status = API.Status.INTERNAL)
  public static <T> Sagas<T> start(
      Placement placement,
      NodeCalls calls,
      Class<T> data,
      SagaDefinition newest,
      SagaDefinition... older) {
    var system = placement.system();
    String name = "saga-" + newest.name();
    var all = Stream.concat(Stream.of(newest), Stream.of(older)).toArray(SagaDefinition[]::new);
    var config = system.settings().config();
    var participants = Stream.of(all).flatMap(it -> it.participants().stream()).toList();
    for (String it : participants) {
      var here = ConfigValueFactory.fromAnyRef(name);
      config = config.withFallback(here.atPath("troupe.saga.owners." + it));
    }
    Stream.of(all).forEach(it -> registerResults(system, it));
    var settings = SagaSettings.from(config);
    var definitions = Definitions.of(all);
    ActorRef<Saga.Command> actor =
        placement.spread(
            name,
            it ->
                new SpreadOrchestrator(
                    SagaOwner.of(placement, it, calls, newest.name()), settings, definitions));
    return new Sagas<>(newest.name(), JsonValues.of(system, data), placement, actor);
  }

  /** Makes the types of results and signals known to the compatibility test. */
  private static void registerResults(ActorSystem<?> system, SagaDefinition definition) {
    for (Stage stage : definition.stages()) {
      for (Step step : stage.steps()) {
        if (step.action().request() instanceof LocalStep it && it.result() != Void.class) {
          JsonValues.of(system, it.result());
        }
      }
    }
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
    boolean awaits = placement.isUpgraded("saga-" + name) && starts.areFew();
    return call(
        it ->
            start(it, key, data, deadline, awaits)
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
   *     many sagas run or are starting, and with {@link OutcomeUnknownException} after a minute
   */
  public CompletionStage<Done> start(String key, T data) {
    return call(
        it ->
            start(it, key, data, Deadline.in(placement.system(), Resender.TIMEOUT), false)
                .thenApply(reply -> Done.done()));
  }

  private CompletionStage<Wire> start(
      Resender actor, String key, T data, Deadline deadline, boolean awaits) {
    var firstAttempt = Deadline.in(placement.system(), Resender.INTERVAL);
    var facts = facts(json, data);
    var id = id(key);
    Supplier<CompletionStage<Wire>> send =
        () ->
            actor.ask(
                replyTo -> {
                  var start = new Saga.Start(id, name, facts, replyTo.narrow());
                  return awaits ? new SpreadOrchestrator.Run(start) : start;
                },
                Optional.of(it -> it instanceof SpreadOrchestrator.Run run ? run.start() : it),
                deadline.left(),
                () -> unknown(key, "may have started: its orchestrator did not reply in time"));
    return starts
        .admit(actor.call(), send)
        .thenApply(
            reply ->
                reply instanceof Saga.StartReply it ? checked(it, key, data, firstAttempt) : reply);
  }

  private boolean isSame(T first, T data) {
    return first.equals(data) || json.fingerprint(first) == json.fingerprint(data);
  }

  private static boolean hasOutcome(Saga.Standing saga) {
    return saga.status().ended() || saga.status() == SagaStatus.PARKED;
  }

  private Saga.StartReply checked(
      Saga.StartReply reply, String key, T data, Deadline firstAttempt) {
    return switch (reply) {
      case Saga.Started it -> it;
      case Saga.AlreadyStarted it -> it;
      // Equal sets and maps can have different JSON.
      case Saga.Conflict it
          when it.facts().find(DATA).filter(first -> isSame(json.read(first), data)).isPresent() ->
          it;
      case Saga.Conflict it ->
          throw RejectedException.byTroupe(about(key, "exists with other data: use another key"));
      case Saga.StartExpired it -> throw unknown(key, "finished too long ago to be known");
      case Saga.NoSuchDefinition it ->
          throw RejectedException.byTroupe(about(key, "has no definition"));
      case Saga.Overloaded it when firstAttempt.hasPassed() ->
          throw unknown(key, "may yet start, but the orchestrator is at " + it.limit());
      case Saga.Overloaded it ->
          throw new UnavailableException(about(key, "was not started: reached " + it.limit()));
    };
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
    return step.result(
        placement.system(),
        wanted ->
            saga.steps().stream()
                .filter(it -> it.name().equals(wanted))
                .map(Saga.StepStanding::results)
                .findFirst()
                .orElse(Facts.NONE));
  }

  /**
   * Sends a signal to a saga, which stores it until it reaches its wait. Only the first value
   * counts.
   *
   * @return fails with {@link RejectedException} if there is no such saga or its version has no
   *     such signal, and with {@link OutcomeUnknownException} after a minute
   */
  public <V> CompletionStage<Signal.Delivery> signal(String key, Signal<V> signal, V value) {
    return call(
        actor -> {
          var id = id(key);
          var facts = facts(JsonValues.of(placement.system(), signal.type()), value);
          return intervene(
              actor,
              key,
              "the signal '%s'".formatted(signal.name()),
              it -> new Intervention.Signal(id, signal.step(), facts, it));
        });
  }

  /**
   * Compensates a saga, after the current attempts of its steps have ended.
   *
   * @return whether it is compensating or compensated; false once it has requested its pivot. Fails
   *     like {@link #signal}, and with {@link UnavailableException} if it must wait for a deploy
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
    return actor
        .ask(command, Resender.TIMEOUT, () -> unknown(key, late))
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

  /**
   * Returns the sagas that are parked or wait for a deploy, with their keys as ids. Dropping one
   * abandons it, without compensation.
   */
  public DeadLetters deadLetterQueue() {
    return new ParkedSagas(placement, name);
  }

  /** Returns the orchestrator's actor, with which an operator lists, resumes and abandons sagas. */
  public ActorRef<Saga.Command> orchestrator() {
    return orchestrator;
  }

  /** Returns a saga's events, if the journal still has them: see {@link SagaEvents#read}. */
  @API(status = API.Status.INTERNAL)
  public static CompletionStage<List<Saga.Event>> history(Sagas<?> sagas, RequestKey id) {
    return sagas.call(any -> SagaEvents.read(sagas.placement, "saga-" + sagas.name, id));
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
    return "The saga '%s' with the key '%s' %s".formatted(name, key, what);
  }
}
