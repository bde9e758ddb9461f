package dev.troupe.transactions.typedsaga;

import static java.util.concurrent.CompletableFuture.completedStage;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.troupe.core.calendar.Outlook;
import dev.troupe.core.extension.JsonValues;
import dev.troupe.core.extension.RejectedException;
import dev.troupe.core.idempotent.RequestKey;
import dev.troupe.text.Texts;
import dev.troupe.transactions.placement.Placement;
import dev.troupe.transactions.saga.Facts;
import dev.troupe.transactions.saga.LocalStep;
import dev.troupe.transactions.saga.Remedies;
import dev.troupe.transactions.saga.Saga;
import dev.troupe.transactions.saga.SagaDefinition;
import dev.troupe.transactions.saga.ShardSurvey;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
import org.apache.pekko.Done;
import org.apiguardian.api.API;

/** What the live page and the command do with sagas, without knowing the application's types. */
@API(status = API.Status.INTERNAL)
public final class SagaOperator {
  private static final Duration TIMEOUT = Duration.ofSeconds(5);
  private static final ObjectMapper ONE_VALUE =
      new ObjectMapper().enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS);

  private final Sagas<?> sagas;
  private final SagaRepairs repairs;
  private final Placement placement;
  private final String name;
  private final SortedMap<String, Signal<?>> signals = new TreeMap<>();

  /**
   * @param versions if they give one signal different types, that of the first counts
   */
  SagaOperator(
      Sagas<?> sagas, SagaRepairs repairs, Placement placement, List<SagaDefinition> versions) {
    this.sagas = sagas;
    this.repairs = repairs;
    this.placement = placement;
    this.name = versions.getFirst().name();
    versions.stream()
        .flatMap(it -> it.stages().stream())
        .flatMap(it -> it.steps().stream())
        .forEach(
            step -> {
              if (step.name().startsWith(LocalStep.SIGNAL)
                  && step.action().request() instanceof LocalStep.Wait wait) {
                String signal = step.name().substring(LocalStep.SIGNAL.length());
                signals.putIfAbsent(signal, new Signal<>(signal, wait.result()));
              }
            });
  }

  /** Counts the failing and the waiting sagas, and lists those of one kind. */
  public CompletionStage<ShardSurvey> survey(ShardSurvey.Query query) {
    return Resender.call(
        placement, "saga-" + name, actor -> new SurveyQuery(actor, query, TIMEOUT).ask());
  }

  /** Polls each shard, for a test that skips time. */
  CompletionStage<Outlook> outlook() {
    return survey(ShardSurvey.Query.ONLY_COUNTS)
        .thenApply(it -> it.outlook().orElse(Outlook.busyWith("a node of an earlier release")));
  }

  /** Resumes the parked sagas that no operator has stopped, and returns their number. */
  public CompletionStage<Integer> resumeAll(String operator) {
    return new ParkedSagas(placement, name, operator, true).retryAll();
  }

  /** Fails with {@link RejectedException} if {@link #resumeAll} needs a confirmation. */
  public CompletionStage<?> checkAges() {
    return new ParkedSagas(placement, name, "", false).checkAges();
  }

  /** Fails with {@link RejectedException} if resuming this saga needs a confirmation. */
  public CompletionStage<?> checkAge(Saga.Standing saga) {
    return new ParkedSagas(placement, name, "", false).checkAge(saga);
  }

  /** Returns what would work now; empty if the saga's shard may run version 0.5. */
  public CompletionStage<Optional<Remedies>> remedies(RequestKey id) {
    return repairs.remedies(id);
  }

  /** Fails like {@link Sagas#stop}. */
  public CompletionStage<Done> stop(String key, String by, String reason) {
    return repairs.stop(key, by, reason);
  }

  /** Settles a step whose result is given as JSON. Fails like {@link Sagas#settleAsDone}. */
  public CompletionStage<Done> settle(
      String key, String step, boolean isDone, Optional<String> result, String by, String reason) {
    var settlement =
        new SagaRepairs.Settlement(
            step, isDone, result.map(json -> type -> result(step, type, json)));
    return repairs.settle(key, settlement, by, reason);
  }

  /** Rejects an unknown field, because a misspelled one would reach later steps as null. */
  private Object result(String step, Class<?> type, String json) {
    String subject = "The result of '%s'".formatted(step);
    if (type != Facts.class) {
      return parse(subject, type, json, JsonValues::readOfAnyBuild);
    }
    try {
      return ONE_VALUE.readValue("{\"entries\":" + json + "}", Facts.class);
    } catch (JsonProcessingException e) {
      throw RejectedException.byTroupe(
          "%s cannot be %s: omit it, or give its participant's reply as an object of strings, in at most %d bytes"
              .formatted(subject, Texts.cut(json, 60), Facts.MOST_BYTES));
    }
  }

  /**
   * Sends a signal whose value is given as JSON. Fails like {@link Sagas#signal}.
   *
   * @param id is ignored for a {@link Signal.Identified} value, which the application may send too,
   *     under the value's own id
   */
  public CompletionStage<Signal.Delivery> signal(
      String key, String signal, String json, Optional<String> id) {
    return completedStage(signal)
        .thenCompose(
            any -> {
              Signal<?> known = signals.get(signal);
              if (known == null) {
                throw RejectedException.byTroupe(
                    "The saga '%s' has the signals %s, but not '%s'"
                        .formatted(name, signals.keySet(), signal));
              }
              return send(key, known, json, id);
            });
  }

  private <V> CompletionStage<Signal.Delivery> send(
      String key, Signal<V> signal, String json, Optional<String> id) {
    String subject = "The signal '%s'".formatted(signal.name());
    V value = parse(subject, signal.type(), json, JsonValues::read);
    return id.isEmpty() || value instanceof Signal.Identified
        ? sagas.signal(key, signal, value)
        : sagas.signal(key, signal, value, id.get());
  }

  private <V> V parse(
      String subject, Class<V> type, String json, BiFunction<JsonValues<V>, String, V> read) {
    try {
      var values = JsonValues.plain(placement.system(), type);
      var kind = ONE_VALUE.readTree(json).getNodeType();
      V value = read.apply(values, json);
      // Jackson would take 7 for true.
      if (kind != ONE_VALUE.readTree(values.write(value)).getNodeType()) {
        throw new IllegalArgumentException("that is a " + kind.name().toLowerCase(Locale.ROOT));
      }
      return value;
    } catch (JsonProcessingException | RuntimeException e) {
      throw RejectedException.byTroupe(
          "%s needs the JSON of a %s (a text needs double quotes): %s"
              .formatted(subject, type.getSimpleName(), e.getMessage()));
    }
  }
}
