package dev.troupe.transactions.typedsaga;

import static java.util.concurrent.CompletableFuture.completedStage;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.troupe.core.calendar.Outlook;
import dev.troupe.core.extension.JsonValues;
import dev.troupe.core.extension.RejectedException;
import dev.troupe.transactions.placement.Placement;
import dev.troupe.transactions.saga.LocalStep;
import dev.troupe.transactions.saga.SagaDefinition;
import dev.troupe.transactions.saga.ShardSurvey;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import org.apiguardian.api.API;

/** What the live page and the command do with sagas, without knowing the application's types. */
@API(status = API.Status.INTERNAL)
public final class SagaOperator {
  private static final Duration TIMEOUT = Duration.ofSeconds(5);
  private static final ObjectMapper ONE_VALUE =
      new ObjectMapper().enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS);

  private final Sagas<?> sagas;
  private final Placement placement;
  private final String name;
  private final SortedMap<String, Signal<?>> signals = new TreeMap<>();

  /**
   * @param versions if they give one signal different types, that of the first counts
   */
  SagaOperator(Sagas<?> sagas, Placement placement, List<SagaDefinition> versions) {
    this.sagas = sagas;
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

  /** Resumes the parked sagas, and returns their number. */
  public CompletionStage<Integer> resumeAll(String operator) {
    return new ParkedSagas(placement, name, operator).retryAll();
  }

  /** Sends a signal whose value is given as JSON. Fails like {@link Sagas#signal}. */
  public CompletionStage<Signal.Delivery> signal(String key, String signal, String json) {
    return completedStage(signal)
        .thenCompose(
            any -> {
              Signal<?> known = signals.get(signal);
              if (known == null) {
                throw RejectedException.byTroupe(
                    "The saga '%s' has the signals %s, but not '%s'"
                        .formatted(name, signals.keySet(), signal));
              }
              return send(key, known, json);
            });
  }

  private <V> CompletionStage<Signal.Delivery> send(String key, Signal<V> signal, String json) {
    V value;
    try {
      var values = JsonValues.plain(placement.system(), signal.type());
      var kind = ONE_VALUE.readTree(json).getNodeType();
      value = values.read(json);
      // Jackson would take 7 for true.
      if (kind != ONE_VALUE.readTree(values.write(value)).getNodeType()) {
        throw new IllegalArgumentException("that is a " + kind.name().toLowerCase(Locale.ROOT));
      }
    } catch (JsonProcessingException | RuntimeException e) {
      throw RejectedException.byTroupe(
          "The signal '%s' needs the JSON of a %s (a text needs double quotes): %s"
              .formatted(signal.name(), signal.type().getSimpleName(), e.getMessage()));
    }
    return sagas.signal(key, signal, value);
  }
}
