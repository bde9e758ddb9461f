package dev.troupe.transactions.typedsaga;

import dev.troupe.core.actor.PerSystem;
import dev.troupe.core.extension.Callbacks;
import dev.troupe.core.extension.JsonValues;
import dev.troupe.core.extension.OutcomeUnknownException;
import dev.troupe.core.extension.RejectedException;
import dev.troupe.core.extension.Troupe;
import dev.troupe.core.extension.UnavailableException;
import dev.troupe.core.idempotent.RequestKey;
import dev.troupe.core.monitoring.Monitoring;
import dev.troupe.resilience.deadline.Deadline;
import dev.troupe.transactions.saga.Choice;
import dev.troupe.transactions.saga.Facts;
import dev.troupe.transactions.saga.Intervention;
import dev.troupe.transactions.saga.Intervention.Verdict;
import dev.troupe.transactions.saga.Rounds;
import dev.troupe.transactions.saga.Saga;
import dev.troupe.transactions.saga.SignalIds;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.pattern.Patterns;

/**
 * One call that sends a signal. All of its messages have the same fingerprint, so it counts once.
 */
final class SignalSender<V> {
  /**
   * A shard stops holding the signal this long before the timeout, so that the caller learns why.
   */
  private static final Duration REPLY_MARGIN = Resender.TIMEOUT.minus(Intervention.Signal.MAX_HOLD);

  private static final PerSystem<AtomicLong> IDS =
      new PerSystem<>(
          it -> new AtomicLong(Troupe.get(it).node().random("saga-signals").nextLong()));

  /** For each signal of each saga, the end of this node's latest call. */
  private static final PerSystem<Map<String, CompletableFuture<Done>>> LATEST =
      new PerSystem<>(it -> new ConcurrentSkipListMap<>());

  private final Resender actor;
  private final ActorSystem<?> system;
  private final RequestKey id;
  private final String subject;
  private final Signal<V> signal;
  private final V value;
  private final Facts facts;
  private final long fingerprint;
  private final Deadline deadline;

  /** The subject is the start of each error message. */
  SignalSender(
      Resender actor,
      RequestKey id,
      String subject,
      Signal<V> signal,
      V value,
      Optional<Signal.Identified> signalId) {
    this.actor = actor;
    this.system = actor.placement().system();
    this.id = id;
    this.subject = subject;
    this.signal = signal;
    this.value = value;
    Object source = signalId.isPresent() ? signalId.get() : value;
    this.fingerprint = signal.fingerprint(system, source);
    Facts json = Sagas.facts(JsonValues.of(system, signal.type()), value);
    this.facts =
        source instanceof Signal.Identified it
            ? SignalIds.with(json, it.signalId(), fingerprint)
            : json;
    this.deadline = Deadline.in(system, Resender.TIMEOUT);
  }

  static long newId(ActorSystem<?> system) {
    return Intervention.Signal.fingerprintOfCall(IDS.in(system).incrementAndGet());
  }

  Choice.FirstSignal asFirstSignal() {
    return new Choice.FirstSignal(signal.step(), facts, fingerprint);
  }

  /**
   * Runs the requests once this node's earlier calls have ended, so that no resend is overtaken.
   */
  CompletionStage<Signal.Delivery> inTurn(Supplier<CompletionStage<Signal.Delivery>> requests) {
    String lane = id + "/" + signal.name();
    var ended = new CompletableFuture<Done>();
    var latest = LATEST.in(system);
    CompletionStage<Done> turn =
        Objects.requireNonNullElse(
            latest.put(lane, ended), CompletableFuture.completedFuture(Done.done()));
    // On the dispatcher, because a long line of calls that end at once would overflow the stack.
    var _ =
        turn.runAfterBothAsync(
            actor.call().handle((reply, failure) -> Done.done()),
            () -> {
              latest.remove(lane, ended);
              ended.complete(Done.done());
            },
            system.executionContext());
    return turn.thenCompose(
        any -> {
          if (!timeToHold().isPositive()) {
            throw new UnavailableException(
                about(
                    "was not sent %s, because it has not accepted this node's earlier ones in time. Send it again later"));
          }
          return LargeValues.whenReadable(actor, facts).thenCompose(readable -> requests.get());
        });
  }

  CompletionStage<Signal.Delivery> send() {
    var firstAttempt = Deadline.in(system, Resender.INTERVAL);
    return actor
        .<Intervention.Reply>ask(
            it ->
                new Intervention.Signal(id, signal.step(), facts, fingerprint, 0, it)
                    .heldFor(timeToHold()),
            Optional.of(it -> ((Intervention.Signal) it).heldFor(timeToHold())),
            deadline.left(),
            () ->
                new OutcomeUnknownException(
                    about("may have received %s: its orchestrator did not reply in time")))
        .thenCompose(reply -> deliveryOf(reply.verdict(), firstAttempt.hasPassed()));
  }

  private Duration timeToHold() {
    return deadline.left().minus(REPLY_MARGIN);
  }

  private CompletionStage<Signal.Delivery> deliveryOf(Verdict verdict, boolean wasResent) {
    return switch (verdict) {
      case ACCEPTED -> CompletableFuture.completedStage(Signal.Delivery.ACCEPTED);
      case EVICTED -> CompletableFuture.completedStage(Signal.Delivery.FINISHED);
      case TOO_LATE -> ignoredUnlessStored();
      case OTHER_VALUE -> ignoredUnlessStored().thenApply(this::requireAccepted);
      case TOO_LARGE ->
          throw LargeValues.tooLarge(subject.strip(), "the signal '%s'".formatted(signal.name()));
      case TOO_EARLY -> sendLater();
      case NO_SUCH_SAGA -> throw RejectedException.byTroupe(about(Sagas.NOT_FOUND));
      case NO_SUCH_SIGNAL ->
          throw RejectedException.byTroupe(about("has a version that does not wait for %s"));
      case NEEDS_DEPLOY -> {
        String text = about("cannot take %s after its timeout until its version is deployed");
        throw wasResent ? new OutcomeUnknownException(text) : new UnavailableException(text);
      }
      default -> throw new IllegalStateException(verdict + " is no reply to a signal");
    };
  }

  /** A caller refunds what is ignored, although the saga has taken the payment with this id. */
  private Signal.Delivery requireAccepted(Signal.Delivery delivery) {
    if (delivery == Signal.Delivery.ACCEPTED) {
      return delivery;
    }
    throw RejectedException.byTroupe(
        about(
            "already has %s with the same id, but another value. Send one value with each id, and give each outcome its own id"));
  }

  /** A shard that does not hold the signal, as one of version 0.5, is asked again. */
  private CompletionStage<Signal.Delivery> sendLater() {
    if (!timeToHold().isPositive()) {
      throw new OutcomeUnknownException(
          about(
              "has not yet accepted %s, because its current round has another value. Send it again later"));
    }
    return Patterns.after(Resender.INTERVAL, system, this::send);
  }

  /** A shard compares texts, but another build writes the same value differently. */
  private CompletionStage<Signal.Delivery> ignoredUnlessStored() {
    return Sagas.find(actor, id)
        .thenApply(
            saga ->
                saga.filter(this::hasValue).isPresent()
                    ? Signal.Delivery.ACCEPTED
                    : Signal.Delivery.IGNORED)
        .exceptionallyCompose(
            failure ->
                CompletableFuture.failedStage(
                    new OutcomeUnknownException(
                        subject
                            + "may have accepted this signal earlier: "
                            + Callbacks.cause(failure).getMessage())));
  }

  private boolean hasValue(Saga.Standing saga) {
    List<String> steps = saga.steps().stream().map(Saga.StepStanding::name).toList();
    return !Rounds.isRepeated(steps, signal.step())
        && saga.steps().stream()
            .filter(it -> it.name().equals(signal.step()) && it.results().has(Sagas.DATA))
            .anyMatch(it -> isStored(it.results()));
  }

  /** One id with two values may be a repeated webhook or a new outcome. Only its sender knows. */
  private boolean isStored(Facts stored) {
    boolean isEqual = JsonValues.of(system, signal.type()).isSame(stored.text(Sagas.DATA), value);
    if (!isEqual && SignalIds.areEqual(stored, facts)) {
      Monitoring.get(system)
          .emit("saga-signal-changed", "saga", id.toString(), "signal", signal.name());
    }
    return isEqual && !SignalIds.differ(stored, facts);
  }

  private String about(String problem) {
    return subject + problem.replace("%s", "the signal '" + signal.name() + "'");
  }
}
