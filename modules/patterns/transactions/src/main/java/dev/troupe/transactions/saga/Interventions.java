package dev.troupe.transactions.saga;

import dev.troupe.transactions.saga.Intervention.Reply;
import dev.troupe.transactions.saga.Intervention.Verdict;
import dev.troupe.transactions.saga.SagaState.Decision;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Decides what a signal or a cancellation does to a saga. */
record Interventions(SagaState state, Instant now) {

  /**
   * @param isUpgraded version 0.3 would not compensate a step that is in flight at a cancellation.
   *     It cannot run a flow at all
   */
  Decision<Reply> decide(Intervention command, boolean isUpgraded) {
    Optional<Progress> saga = state.table().find(command.id());
    return switch (command) {
      case Intervention.RecordSuccess it ->
          new LateSuccesses(state, now).decide(it.id(), it.success());
      case Intervention it when saga.isEmpty() -> only(withoutSteps(it));
      case Intervention.Signal it -> signal(saga.get(), it);
      case Intervention.Cancel it -> cancel(saga.get(), it.reason(), isUpgraded);
    };
  }

  private Verdict withoutSteps(Intervention command) {
    return switch (state.table().get(command.id())) {
      case Saga.NoSuchSaga it -> Verdict.NO_SUCH_SAGA;
      case Saga.Standing it when command instanceof Intervention.Signal -> Verdict.EVICTED;
      case Saga.Standing it -> acceptedIf(it.status() == SagaStatus.COMPENSATED);
    };
  }

  private Decision<Reply> signal(Progress saga, Intervention.Signal signal) {
    if (saga.steps().stream().noneMatch(it -> it.name().equals(signal.step()))) {
      return only(Verdict.NO_SUCH_SIGNAL);
    }
    StepProgress step = saga.step(signal.step());
    boolean isOpen = step.status() == StepStatus.PENDING || step.status() == StepStatus.DOING;
    if (jsonOf(step.results()).equals(jsonOf(signal.value()))
        || Rounds.hasReceived(saga, step.name(), signal.fingerprint())) {
      return only(Verdict.ACCEPTED);
    } else if (saga.turned() || saga.status().ended()) {
      return only(Verdict.TOO_LATE);
    }
    if (isOpen) {
      var done = new Saga.StepDone(saga.id(), step.name(), signal.value(), now);
      return accept(signalled(saga, step.name(), signal.fingerprint(), done));
    } else if (!Rounds.mayWaitAgain(saga, step.name())) {
      return only(Verdict.TOO_LATE);
    }
    return Rounds.keep(saga, step.name(), signal.value(), now)
        .map(it -> accept(signalled(saga, step.name(), signal.fingerprint(), it)))
        .orElse(only(Verdict.TOO_EARLY));
  }

  /** Returns the events that store a signal, and their consequences. */
  List<Saga.Event> signalled(Progress saga, String wait, long fingerprint, Saga.StepDone stored) {
    var received = Rounds.received(saga, wait, fingerprint, now);
    var events = new ArrayList<Saga.Event>(received.stream().toList());
    events.addAll(state.followed(stored, received.map(saga::apply).orElse(saga), now));
    return events;
  }

  /** A caller of an earlier release does not mark the version. */
  private static Optional<String> jsonOf(Facts value) {
    return value.find(LocalStep.JSON).map(String::stripTrailing);
  }

  private Decision<Reply> cancel(Progress saga, String reason, boolean isUpgraded) {
    if (saga.status() != SagaStatus.RUNNING) {
      return only(acceptedIf(saga.turned() && saga.status() != SagaStatus.ABANDONED));
    }
    var definition = state.definition(saga).filter(it -> isUpgraded || it.hasLocalSteps());
    var turned = new Saga.SagaTurned(saga.id(), Saga.cut("cancelled: " + reason), now);
    if (definition.isEmpty()) {
      // One that has not begun has nothing to compensate.
      var ended = new Saga.SagaEnded(saga.id(), SagaStatus.COMPENSATED, now);
      return saga.steps().stream().allMatch(it -> it.request().isEmpty())
          ? new Decision<>(List.of(turned, ended), new Reply(Verdict.ACCEPTED))
          : only(Verdict.NEEDS_DEPLOY);
    }
    boolean isCommitted =
        saga.steps().stream()
            .anyMatch(it -> it.request().isPresent() && definition.get().place(it.name()) >= 0);
    return isCommitted ? only(Verdict.TOO_LATE) : accept(state.followed(turned, saga, now));
  }

  private static Decision<Reply> accept(List<Saga.Event> events) {
    return new Decision<>(events, new Reply(Verdict.ACCEPTED));
  }

  private static Verdict acceptedIf(boolean hasTakenEffect) {
    return hasTakenEffect ? Verdict.ACCEPTED : Verdict.TOO_LATE;
  }

  private static Decision<Reply> only(Verdict verdict) {
    return Decision.of(new Reply(verdict));
  }
}
