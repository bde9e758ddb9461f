package dev.troupe.transactions.calls;

import dev.troupe.core.extension.Callbacks;
import dev.troupe.core.extension.FailureReporter;
import dev.troupe.core.extension.Troupe;
import dev.troupe.core.runner.Attempt;
import dev.troupe.core.runner.Backlog;
import dev.troupe.core.runner.Call;
import dev.troupe.core.runner.CallLimit;
import dev.troupe.core.runner.Runner;
import dev.troupe.transactions.placement.Placement;
import dev.troupe.transactions.saga.CallOutcome;
import dev.troupe.transactions.saga.Facts;
import dev.troupe.transactions.saga.LocalStep;
import dev.troupe.transactions.saga.Participant.Perform;
import dev.troupe.transactions.saga.Request;
import dev.troupe.transactions.saga.SagaDefinition;
import dev.troupe.transactions.saga.Step;
import dev.troupe.transactions.saga.StepCalls.Invocation;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalInt;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.ActorSystem;

/**
 * Has one runner for each service, and one for each step with its compensation. So a compensation
 * waits for the open call of its step, even if each has its own limit. Thread-safe.
 */
final class StepRunners {
  private record Service(NodeCalls.Service code, Runner runner) {}

  /** The versions of a step share their runner, unless their limits differ. */
  private record StepKey(String name, CallLimit limit) {}

  private final ActorSystem<?> system;
  private final CallSettings settings;
  private final Map<String, Service> services = new ConcurrentSkipListMap<>();
  private final Map<StepKey, Runner> steps = new LinkedHashMap<>();

  StepRunners(Placement placement) {
    this.system = placement.system();
    var config = system.settings().config();
    int nodes =
        placement.followedLeadership().isPresent()
            ? Math.max(1, config.getStringList("troupe.cluster-journal.nodes").size())
            : 1;
    this.settings = CallSettings.from(config).forNodes(nodes);
  }

  void register(String name, OptionalInt concurrency, NodeCalls.Service code) {
    services.put(
        name, new Service(code, new Runner(system, "service", name, settings.limit(concurrency))));
  }

  boolean serves(String participant) {
    return participant.equals(LocalStep.CALLS) || services.containsKey(participant);
  }

  List<String> services() {
    return List.copyOf(services.keySet());
  }

  Call<CallOutcome> call(Invocation it) {
    var request = it.request();
    var attempt =
        new Attempt(
            it.stepId(),
            LocalStep.label(request.what()),
            it.attempt(),
            it.timeout().orElse(settings.timeout()),
            it.saga().facts().find(LocalStep.TRACE));
    var call =
        it.action().request() instanceof LocalStep.Call function
            ? runnerOfStep(it.saga().definition(), it.step())
                .callAction(
                    it.action().what(),
                    attempt.withIdempotencyKey(it.idempotencyKey()),
                    () -> function.code().call(system, it))
            : callService(request, attempt);
    return logged(call, it.saga().id().toString(), request);
  }

  /** Calls a service for another node, whose request has neither its attempt nor its timeout. */
  Call<CallOutcome> call(String service, Perform it) {
    var request = new Request(it.key(), service, it.what(), it.facts());
    var attempt = new Attempt(it.saga() + "/" + it.step(), it.what(), 1, settings.timeout());
    var call = callService(request, attempt);
    call.interceptInterrupts(interrupt -> {}); // The step's own timeout may be longer.
    return logged(call, it.saga(), request);
  }

  private Call<CallOutcome> callService(Request request, Attempt attempt) {
    Service service = Objects.requireNonNull(services.get(request.participant()));
    return service
        .runner()
        .callAction(
            request.what(),
            attempt.withIdempotencyKey(
                NodeCalls.Service.idempotencyKey(request.what(), attempt.item())),
            () ->
                Callbacks.completion(
                        service.code().perform(request.what(), attempt.item(), request.facts()))
                    .thenApply(any -> CallOutcome.done(Facts.NONE)));
  }

  private synchronized Runner runnerOfStep(String definition, Step step) {
    // A wait has a runner only for its reversal.
    boolean isCall = step.action().request() instanceof LocalStep.Call;
    Step.Action action = isCall ? step.action() : step.undo().orElseThrow();
    var limit = settings.limit(((LocalStep.Call) action.request()).concurrency());
    return steps.computeIfAbsent(
        new StepKey(definition + "/" + action.what(), limit),
        it -> new Runner(system, "saga", it.name(), limit));
  }

  /** Of steps that run together, the one with the longest backlog stands for all. */
  List<Backlog> backlogs(SagaDefinition definition) {
    return definition.stages().stream()
        .takeWhile(stage -> stage.steps().stream().noneMatch(StepRunners::endsForecast))
        .flatMap(
            stage ->
                stage.steps().stream()
                    .map(it -> backlogOf(definition.name(), it))
                    .max(Comparator.comparingInt(Backlog::waiting))
                    .stream())
        .toList();
  }

  private static boolean endsForecast(Step step) {
    return step.participant().equals(LocalStep.WAITS)
        || (step.action().request() instanceof LocalStep.Call it && it.isCondition());
  }

  private Backlog backlogOf(String definition, Step step) {
    if (step.action().request() instanceof LocalStep.Call) {
      return runnerOfStep(definition, step).backlog(step.action().what());
    }
    Service service = services.get(step.participant());
    return service == null ? Backlog.NONE : service.runner().backlog(step.action().what());
  }

  /** Passes on the call's timeout and its outcome, unless it is withdrawn. */
  static void observe(Call<CallOutcome> call, Consumer<CallOutcome> listener) {
    call.onTimeout(
        () ->
            listener.accept(
                CallOutcome.of(
                    CallOutcome.Kind.OPEN,
                    "'%s' did not complete in time, and is still running"
                        .formatted(call.attempt().step()))));
    call.result()
        .whenComplete(
            (outcome, failure) -> {
              if (!call.isWithdrawn()) {
                listener.accept(failure == null ? outcome : outcomeOf(call, failure));
              }
            });
  }

  /** The code may have been refused because of its own earlier request, so the step is retried. */
  private static CallOutcome outcomeOf(Call<CallOutcome> call, Throwable failure) {
    var outcome = CallOutcome.of(failure);
    return outcome.kind() == CallOutcome.Kind.REFUSED
            && !outcome.isConclusive()
            && call.hasRepeatedRequest()
        ? CallOutcome.of(
            CallOutcome.Kind.FAILED,
            "a request had an unknown outcome, and its retry was refused: " + outcome.reason())
        : outcome;
  }

  private Call<CallOutcome> logged(Call<CallOutcome> call, String saga, Request request) {
    call.result()
        .whenComplete(
            (outcome, failure) -> {
              if (failure != null && !call.isWithdrawn()) {
                call.inSpan(() -> log(saga, request, failure));
              }
            });
    return call;
  }

  private void log(String saga, Request request, Throwable failure) {
    var outcome = CallOutcome.of(failure);
    if (outcome.kind() == CallOutcome.Kind.FAILED) {
      FailureReporter.of(system, FailureReporter.Kind.SAGA, saga.split(":", 2)[0])
          .attemptFailed("'%s' of %s".formatted(request.what(), saga), failure);
    } else if (outcome.kind() == CallOutcome.Kind.UNREADABLE) {
      UnreadableSteps.report(system, saga, request.what(), outcome.reason());
      var trace = Troupe.get(system).node().trace();
      trace.emit(
          "step-unreadable",
          "participant",
          request.participant(),
          "action",
          request.what(),
          "reason",
          outcome.reason());
    }
  }
}
