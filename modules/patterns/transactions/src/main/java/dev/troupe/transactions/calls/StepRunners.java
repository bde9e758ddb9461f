package dev.troupe.transactions.calls;

import dev.troupe.core.extension.FailureReporter;
import dev.troupe.core.extension.Troupe;
import dev.troupe.core.runner.Attempt;
import dev.troupe.core.runner.Call;
import dev.troupe.core.runner.CallLimit;
import dev.troupe.core.runner.Runner;
import dev.troupe.transactions.saga.CallOutcome;
import dev.troupe.transactions.saga.Facts;
import dev.troupe.transactions.saga.LocalStep;
import dev.troupe.transactions.saga.StepCalls.Invocation;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalInt;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.ActorSystem;

/** Has one runner for each service, and one for each step with its compensation. Thread-safe. */
final class StepRunners {
  private record Service(NodeCalls.Service code, Runner runner) {}

  /** The versions of a step share their runner, unless their limits differ. */
  private record Step(String name, CallLimit limit) {}

  private final ActorSystem<?> system;
  private final CallSettings settings;
  private final Map<String, Service> services = new ConcurrentSkipListMap<>();
  private final Map<Step, Runner> steps = new LinkedHashMap<>();

  StepRunners(ActorSystem<?> system) {
    this.system = system;
    this.settings = CallSettings.from(system.settings().config());
  }

  void register(String name, OptionalInt concurrency, NodeCalls.Service code) {
    services.putIfAbsent(
        name, new Service(code, new Runner(system, "service", name, settings.limit(concurrency))));
  }

  boolean serves(String participant) {
    return participant.equals(LocalStep.CALLS) || services.containsKey(participant);
  }

  Call<CallOutcome> call(Invocation it) {
    var request = it.request();
    var attempt =
        new Attempt(
            it.stepId(),
            LocalStep.label(request.what()),
            it.attempt(),
            it.timeout().orElse(settings.timeout()));
    if (it.action().request() instanceof LocalStep.Call function) {
      return runnerOfStep(it).callAsync(attempt, () -> function.code().call(system, it));
    }
    Service service = Objects.requireNonNull(services.get(request.participant()));
    return service
        .runner()
        .callAsync(
            attempt,
            () ->
                service
                    .code()
                    .perform(request.what(), it.stepId(), request.facts())
                    .thenApply(any -> CallOutcome.done(Facts.NONE)));
  }

  private synchronized Runner runnerOfStep(Invocation it) {
    var limit = settings.limit(((LocalStep.Call) it.step().action().request()).concurrency());
    return steps.computeIfAbsent(
        new Step(it.saga().definition() + "/" + it.step().name(), limit),
        step -> new Runner(system, "saga", step.name(), limit));
  }

  /** Passes on the call's timeout and its outcome, unless it is withdrawn, and logs a failure. */
  void observe(Invocation it, Call<CallOutcome> call, Consumer<CallOutcome> listener) {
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
                listener.accept(failure == null ? outcome : logged(it, failure));
              }
            });
  }

  private CallOutcome logged(Invocation it, Throwable failure) {
    var outcome = CallOutcome.of(failure);
    String participant = it.request().participant();
    String action = it.request().what();
    if (outcome.kind() == CallOutcome.Kind.FAILED) {
      FailureReporter.of(system, FailureReporter.Kind.SAGA, it.saga().definition())
          .attemptFailed("'%s' of %s".formatted(action, it.saga().id()), failure);
    } else if (outcome.kind() == CallOutcome.Kind.UNREADABLE) {
      var trace = Troupe.get(system).node().trace();
      trace.emit(
          "step-unreadable",
          "participant",
          participant,
          "action",
          action,
          "reason",
          outcome.reason());
      return CallOutcome.of(
          outcome.kind(),
          "'%s' cannot perform '%s': %s".formatted(participant, action, outcome.reason()));
    }
    return outcome;
  }
}
