package dev.troupe.transactions.typedsaga;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.troupe.core.calendar.SkippedTime;
import dev.troupe.core.codec.Samples;
import dev.troupe.core.extension.Callbacks;
import dev.troupe.core.extension.JsonValues;
import dev.troupe.core.extension.OutcomeUnknownException;
import dev.troupe.core.extension.RecordedUses;
import dev.troupe.core.extension.RejectedException;
import dev.troupe.core.extension.UnavailableException;
import dev.troupe.core.runner.StageTracker;
import dev.troupe.core.settings.Keys;
import dev.troupe.resilience.deadline.Deadline;
import dev.troupe.text.Texts;
import dev.troupe.transactions.placement.Placement;
import dev.troupe.transactions.saga.Facts;
import dev.troupe.transactions.saga.Participant;
import dev.troupe.transactions.typedsaga.ParticipantState.Action;
import dev.troupe.transactions.typedsaga.ParticipantState.Change;
import java.net.URLEncoder;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.apache.pekko.Done;
import org.apiguardian.api.API;

/**
 * A participant that follows the rules of {@link Participant} by construction. It has one state of
 * type {@code S} per key, and persists each new state in one event with the step's outcome. The
 * keys are spread over the nodes that start it, and idle ones are passivated. Thread-safe.
 */
@API(status = API.Status.STABLE)
public final class SagaParticipant<T, S> {

  /**
   * Builds a participant from pure functions. One that throws refuses its request, unless that is a
   * programming error such as a {@link NullPointerException}, after which the step is retried. They
   * can be called more than once for a request, and concurrently while one of them hangs.
   *
   * <p>Validate the data in the action, and not in the constructor of its class. If the constructor
   * throws, the value cannot be read, and the saga waits for a deploy.
   */
  public static final class Builder<T, S> {
    private final Placement placement;
    private final String name;
    private final JsonValues<T> data;
    private final Class<S> stateType;
    private JsonValues<S> states;
    private final TreeMap<String, Function<String, Action>> actions = new TreeMap<>();
    private Function<T, String> keyOf;
    private String initial;

    @API(status = API.Status.INTERNAL)
    public Builder(Placement placement, String name, Class<T> data, Class<S> state) {
      this.placement = placement;
      this.name = name;
      this.data = JsonValues.of(placement.system(), data);
      this.stateType = state;
    }

    /** Selects the state that a request changes, and sets the state of a new key. Required. */
    public Builder<T, S> statePer(Function<T, String> key, S initialState) {
      keyOf = key;
      states = JsonValues.of(placement.system(), stateType, Optional.ofNullable(initialState));
      initial = states.write(initialState);
      return this;
    }

    /** Adds an action, which returns the new state. */
    public Builder<T, S> action(String action, BiFunction<S, T, S> function) {
      return add(action, false, function.andThen(Objects::requireNonNull));
    }

    /** Adds a compensation. It is called only if the action of its step was performed. */
    public Builder<T, S> compensation(String action, BiFunction<S, T, S> function) {
      return add(action, true, function.andThen(Objects::requireNonNull));
    }

    private Builder<T, S> add(String action, boolean compensates, BiFunction<S, T, S> function) {
      actions.put(
          action,
          key ->
              new Action(
                  compensates,
                  (facts, stored) -> {
                    T request = read(facts);
                    String before = Objects.requireNonNullElse(stored.apply(key), initial);
                    return new Change(
                        key, states.updateOfAnyBuild(before, it -> function.apply(it, request)));
                  }));
      return this;
    }

    private T read(Facts facts) {
      return data.readOfAnyBuild(facts.text(Sagas.DATA));
    }

    private void recordUse(String role, Class<?> type) {
      RecordedUses.declare(
          placement.system(),
          "participant %s, %s".formatted(name, role),
          type.getName(),
          "keep the class, or use a new participant");
    }

    /** Describes the key of made-up data, which shows whether its function has changed. */
    private String keyOfSample() {
      return Callbacks.call(
          () ->
              Samples.withDistinctFields(data.type())
                  .map(keyOf)
                  .map(it -> "the key '%s'".formatted(URLEncoder.encode(Texts.cut(it, 200), UTF_8)))
                  .orElse(RecordedUses.UNKNOWN),
          rejected -> RecordedUses.UNKNOWN);
    }

    private boolean isSameData(Facts first, Facts later) {
      return data.isSameOfAnyBuild(first.text(Sagas.DATA), later.text(Sagas.DATA));
    }

    /** Starts the participant. */
    public SagaParticipant<T, S> start() {
      Objects.requireNonNull(keyOf, "Call statePer before you start the participant " + name);
      recordUse("data", data.type());
      recordUse("state", stateType);
      RecordedUses.declare(
          placement.system(),
          "participant %s, statePer".formatted(name),
          this::keyOfSample,
          "other keys do not find the stored states. Keep the function, or use a new participant. If you have only renamed a field or changed what the data's class accepts, delete this line");
      int maxResident =
          new Keys(placement.system().settings().config())
              .integer("troupe.saga.max-resident-keys", 2, 100_000_000);
      placement.spread(
          Participant.key(name).name(),
          it ->
              new SpreadParticipant(
                  placement,
                  it,
                  name,
                  new ParticipantCalls(placement.system(), name),
                  keyOf.compose(this::read),
                  this::isSameData,
                  new TreeMap<>(actions),
                  maxResident));
      return new SagaParticipant<>(this);
    }
  }

  private final Builder<T, S> built;

  private SagaParticipant(Builder<T, S> built) {
    this.built = built;
  }

  private <R> CompletionStage<R> call(Function<Resender, CompletionStage<R>> requests) {
    return StageTracker.track(
        () -> Resender.call(built.placement, Participant.key(built.name).name(), requests));
  }

  /** Returns the state of a key. Fails with {@link UnavailableException} after a minute. */
  public CompletionStage<S> state(String key) {
    return StageTracker.droppable(call(actor -> state(actor, key)));
  }

  private CompletionStage<S> state(Resender actor, String key) {
    return actor
        .<ParticipantActor.Value>ask(
            replyTo -> new ParticipantActor.Get(key, replyTo),
            Resender.TIMEOUT,
            () ->
                new UnavailableException(
                    "The participant '%s' did not reply".formatted(built.name)))
        .thenApply(value -> built.states.read(value.json().orElse(built.initial)));
  }

  /**
   * Performs an action outside a saga, for example to restock an item.
   *
   * @param key an idempotency key. For at least {@code troupe.idempotency-ttl} from its first use
   *     with this action, a call with both gets the first outcome, or is rejected if it has other
   *     data
   * @return fails with {@link RejectedException} if the action is refused, and with {@link
   *     OutcomeUnknownException} after a minute
   */
  public CompletionStage<Done> perform(String key, String action, T data) {
    return call(actor -> perform(actor, key, action, data));
  }

  private CompletionStage<Done> perform(Resender actor, String key, String action, T data) {
    String what = "'%s' with the key '%s' at '%s'".formatted(action, key, built.name);
    var firstAttempt = Deadline.in(built.placement.system(), Resender.INTERVAL);
    return CompletableFuture.completedStage(key)
        .thenCompose(
            unchecked -> {
              if (!built.actions.containsKey(action)
                  || built.actions.get(action).apply("").compensates()) {
                throw RejectedException.byTroupe(what + " is not one of the participant's actions");
              }
              var id =
                  Sagas.checkedId(
                      ":",
                      SkippedTime.key(
                          built.placement.system(),
                          "participant/" + built.name + "/" + action,
                          unchecked,
                          it -> it.idempotencyTtl("troupe.saga.sessions.window", Duration.ZERO)));
              var facts = Sagas.facts(built.data, data);
              return LargeValues.whenReadable(actor, facts)
                  .thenCompose(
                      any ->
                          actor.<Participant.Reply>ask(
                              replyTo ->
                                  new Participant.Perform(
                                      id, id.toString(), action, action, facts, replyTo),
                              Resender.TIMEOUT,
                              () ->
                                  new OutcomeUnknownException(
                                      what + " got no reply: retry with that key")));
            })
        .thenApply(
            reply -> {
              if (reply instanceof Participant.Refused refused) {
                throw Rejection.toException(what, refused, firstAttempt.hasPassed());
              }
              return Done.done();
            });
  }
}
