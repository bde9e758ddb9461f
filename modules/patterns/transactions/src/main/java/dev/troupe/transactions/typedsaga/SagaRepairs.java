package dev.troupe.transactions.typedsaga;

import static java.util.concurrent.CompletableFuture.completedStage;

import dev.troupe.core.extension.JsonValues;
import dev.troupe.core.extension.OutcomeUnknownException;
import dev.troupe.core.extension.RejectedException;
import dev.troupe.core.extension.TroupeException;
import dev.troupe.core.extension.UnavailableException;
import dev.troupe.core.idempotent.RequestKey;
import dev.troupe.core.runner.StageTracker;
import dev.troupe.text.Texts;
import dev.troupe.transactions.calls.OpenSteps;
import dev.troupe.transactions.placement.Placement;
import dev.troupe.transactions.saga.Facts;
import dev.troupe.transactions.saga.Intervention;
import dev.troupe.transactions.saga.LocalStep;
import dev.troupe.transactions.saga.Remedies;
import dev.troupe.transactions.saga.Saga;
import dev.troupe.transactions.saga.SagaDefinition;
import dev.troupe.transactions.saga.SagaLabels;
import dev.troupe.transactions.saga.SagaStatus;
import dev.troupe.transactions.saga.StepNames;
import java.lang.invoke.MethodType;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorRef;

/**
 * Stops the sagas of one definition, and settles their steps. Each command is sent once, because a
 * duplicate could arrive after the saga was resumed.
 *
 * @param versions those whose code this node has
 */
record SagaRepairs(Placement placement, String name, List<SagaDefinition> versions) {
  /** For a shard that has just replied to another query. It allows for two resends. */
  private static final Duration REMEDIES_TIMEOUT = Duration.ofSeconds(3);

  /**
   * What an operator knows about a step.
   *
   * @param step its name in the saga, or its {@linkplain LocalStep#label label}
   * @param result supplies the value, given the class that the step declares
   */
  record Settlement(String step, boolean isDone, Optional<Function<Class<?>, Object>> result) {}

  CompletionStage<Done> stop(String key, String by, String reason) {
    return repair(key, it -> it.stop(cut(by), cut(reason)));
  }

  CompletionStage<Done> settle(String key, Settlement settlement, String by, String reason) {
    return repair(key, it -> it.settle(settlement, cut(by), cut(reason)));
  }

  /** Completes empty at once if the shard may run version 0.5, which would not reply. */
  CompletionStage<Optional<Remedies>> remedies(RequestKey id) {
    return placement.hasLevel5("saga-" + name)
        ? call(
            actor ->
                remedies(actor, id)
                    .thenCompose(it -> openSteps(id, it.latestSteps()).thenApply(it::without))
                    .thenApply(Optional::of))
        : completedStage(Optional.empty());
  }

  private static CompletionStage<Remedies> remedies(Resender actor, RequestKey id) {
    return actor.ask(
        it -> new Remedies.GetRemedies(id, it),
        REMEDIES_TIMEOUT,
        () ->
            new UnavailableException(
                "The saga %s was not changed, because its shard did not reply. Try again; if a node runs Troupe 0.5, upgrade it first"
                    .formatted(id)));
  }

  /**
   * A shard knows nothing of the calls in a remote service, or of those from before it has moved.
   */
  private CompletionStage<List<String>> openSteps(RequestKey id, List<String> steps) {
    return OpenSteps.among(placement.system(), id, steps);
  }

  /** The first query outlasts a failover, and the second proves that the shard has the commands. */
  private CompletionStage<Done> repair(String key, Function<Repair, CompletionStage<Done>> change) {
    return call(
        actor ->
            find(actor, Sagas.checkedId(name + ":", key))
                .thenApply(it -> it.orElseThrow(() -> rejected(key, Sagas.NOT_FOUND)))
                .thenCompose(
                    saga ->
                        remedies(actor, saga.id())
                            .thenCompose(it -> change.apply(new Repair(actor, key, saga, it)))));
  }

  private CompletionStage<Optional<Saga.Standing>> find(Resender actor, RequestKey id) {
    return ShardQueues.of(name, placement).afterStart(id, () -> Sagas.find(actor, id));
  }

  private <R> CompletionStage<R> call(Function<Resender, CompletionStage<R>> requests) {
    return StageTracker.track(() -> Resender.call(placement, "saga-" + name, requests));
  }

  private RejectedException rejected(String key, String problem) {
    return RejectedException.byTroupe(Sagas.about(name, key, problem));
  }

  private static String cut(String text) {
    return Texts.cut("" + text, Saga.LONGEST_REASON);
  }

  private static List<String> labels(List<String> steps) {
    return steps.stream().map(LocalStep::label).toList();
  }

  /** One command, with what the shard has said about its saga just before. */
  private final class Repair {
    private static final String FINISHED = "has finished: repair any remaining effect by hand";

    private final Resender actor;
    private final String key;
    private final Saga.Standing saga;
    private final Remedies remedies;

    Repair(Resender actor, String key, Saga.Standing saga, Remedies remedies) {
      this.actor = actor;
      this.key = key;
      this.saga = saga;
      this.remedies = remedies;
    }

    CompletionStage<Done> stop(String by, String reason) {
      return send(
          it -> new Intervention.Stop(saga.id(), by, reason, it), any -> rejected(key, FINISHED));
    }

    CompletionStage<Done> settle(Settlement settlement, String by, String reason) {
      if (saga.status().ended()) {
        throw rejected(key, FINISHED);
      }
      Saga.StepStanding step = step(settlement.step());
      Facts result = settlement.result().map(it -> result(step.name(), it)).orElse(Facts.NONE);
      boolean isDone = settlement.isDone();
      return openSteps(saga.id(), List.of(step.name()))
          .thenCompose(
              open -> {
                if (!open.isEmpty() && saga.status() == SagaStatus.PARKED) {
                  throw refusal(Intervention.Verdict.ATTEMPT_OPEN, step, isDone);
                }
                return send(
                    it ->
                        new Intervention.Settle(
                            saga.id(), step.name(), isDone, result, by, reason, it),
                    verdict -> refusal(verdict, step, isDone));
              });
    }

    private CompletionStage<Done> send(
        Function<ActorRef<Intervention.Reply>, Intervention> command,
        Function<Intervention.Verdict, TroupeException> refusal) {
      String silence = "may have changed: its shard did not reply. Look at it before you try again";
      return actor
          .askOnce(command, () -> new OutcomeUnknownException(Sagas.about(name, key, silence)))
          .thenApply(
              reply ->
                  switch (reply.verdict()) {
                    case ACCEPTED -> Done.done();
                    case NO_SUCH_SAGA -> throw rejected(key, Sagas.NOT_FOUND);
                    default -> throw refusal.apply(reply.verdict());
                  });
    }

    private TroupeException refusal(
        Intervention.Verdict verdict, Saga.StepStanding step, boolean isDone) {
      String label = LocalStep.label(step.name());
      return switch (verdict) {
        case TOO_LATE -> rejected(key, FINISHED);
        case NOT_PARKED ->
            rejected(key, "is not parked: stop it before you settle '%s'".formatted(label));
        case NEEDS_DEPLOY ->
            unavailable(
                "needs version %d of its definition: deploy that, or abandon the saga"
                    .formatted(saga.version()));
        case ATTEMPT_OPEN ->
            unavailable(
                "has an open attempt of '%s', which may still succeed, or a node does not reply: try again later"
                    .formatted(label));
        case NEEDS_RESULT ->
            rejected(
                key,
                "needs the result of '%s': supply the %s that it would have returned"
                    .formatted(
                        label, resultType(step.name()).map(Class::getSimpleName).orElse("value")));
        case TOO_LARGE ->
            rejected(
                key, "has no space for this result of '%s': supply a smaller one".formatted(label));
        case CANNOT_SETTLE ->
            rejected(
                key,
                "cannot settle '%s' (%s) as %s. %s"
                    .formatted(
                        label, SagaLabels.state(step), isDone ? "done" : "undone", choices()));
        default -> throw new IllegalStateException(verdict + " is no reply to a settlement");
      };
    }

    private String choices() {
      return remedies.done().isEmpty() && remedies.undone().isEmpty()
          ? "No step can be settled now: see `troupe saga show` for what applies"
          : "You can settle %s as done, and %s as undone"
              .formatted(oneOf(remedies.done()), oneOf(remedies.undone()));
    }

    private static String oneOf(List<String> steps) {
      return steps.isEmpty() ? "no step" : cut("'" + String.join("' or '", labels(steps)) + "'");
    }

    private Saga.StepStanding step(String given) {
      List<String> names = saga.steps().stream().map(Saga.StepStanding::name).toList();
      int index = names.contains(given) ? names.indexOf(given) : labels(names).indexOf(given);
      if (index < 0) {
        throw rejected(key, "has no step '%s': use %s".formatted(cut(given), oneOf(names)));
      }
      return saga.steps().get(index);
    }

    /** Returns empty if this node lacks the saga's version. A participant replies with facts. */
    private Optional<Class<?>> resultType(String step) {
      return versions.stream()
          .filter(it -> it.version() == saga.version())
          .flatMap(it -> it.stages().stream())
          .flatMap(it -> it.steps().stream())
          .filter(it -> it.name().equals(step) || it.name().equals(StepNames.declared(step)))
          .min(Comparator.comparing(it -> !it.name().equals(step)))
          .map(
              it ->
                  it.action().request() instanceof LocalStep local ? local.result() : Facts.class);
    }

    private Facts result(String step, Function<Class<?>, Object> supplied) {
      String label = LocalStep.label(step);
      Class<?> type =
          resultType(step)
              .orElseThrow(
                  () ->
                      unavailable(
                          "has version %d, which this node needs to check a result: use a node that runs it"
                              .formatted(saga.version())));
      if (type == Void.class) {
        throw rejected(key, "has no result for '%s': settle it without one".formatted(label));
      }
      Object value = supplied.apply(type);
      Class<?> boxed = MethodType.methodType(type).wrap().returnType();
      if (!boxed.isInstance(value)) {
        throw rejected(
            key,
            "needs a %s as the result of '%s', not %s"
                .formatted(
                    type.getName(),
                    label,
                    value == null ? null : "a " + value.getClass().getName()));
      }
      try {
        return value instanceof Facts it ? it : Facts.of(LocalStep.JSON, json(boxed, value));
      } catch (IllegalArgumentException e) {
        throw rejected(
            key, "cannot store this result of '%s': %s".formatted(label, e.getMessage()));
      }
    }

    private <R> String json(Class<R> type, Object value) {
      return JsonValues.of(placement.system(), type).write(type.cast(value));
    }

    private UnavailableException unavailable(String problem) {
      return new UnavailableException(Sagas.about(name, key, problem));
    }
  }
}
