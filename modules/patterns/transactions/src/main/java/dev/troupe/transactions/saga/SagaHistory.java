package dev.troupe.transactions.saga;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.apiguardian.api.API;

/**
 * The history of a saga, oldest first.
 *
 * @param complete false if its events are not available, so that it has only each step's last
 *     change
 */
@API(status = API.Status.INTERNAL)
public record SagaHistory(boolean complete, List<Line> events) {

  public record Line(Instant at, String step, String event, String detail) {}

  public static SagaHistory of(Saga.Standing saga, List<Saga.Event> events) {
    var lines = new ArrayList<Line>();
    if (!events.isEmpty()) {
      events.forEach(it -> lines.add(line(it)));
      // The cause of a failed attempt is not stored, so only the latest is known.
      if (events.getLast() instanceof Saga.StepRetried it && !saga.note().isEmpty()) {
        lines.add(line(it, "failing", saga.note()));
      }
      return new SagaHistory(true, lines);
    }
    lines.add(new Line(saga.started(), "", "started", "version " + saga.version()));
    for (var step : saga.steps()) {
      if (step.status() != StepStatus.PENDING) {
        String detail =
            step.note().isEmpty() ? SagaLabels.result(step.results()).orElse("") : step.note();
        lines.add(
            new Line(step.since(), LocalStep.label(step.name()), SagaLabels.state(step), detail));
      }
    }
    lines.add(new Line(saga.since(), "", SagaLabels.name(saga.status()), saga.note()));
    lines.sort(Comparator.comparing(Line::at));
    return new SagaHistory(false, lines);
  }

  private static Line line(Saga.Event event) {
    return switch (event) {
      case Saga.SagaStarted it -> line(it, "started", "version " + it.version());
      case Saga.StepDecided it when it.request().participant().equals(LocalStep.WAITS) ->
          line(it, "waiting", "");
      case Saga.StepDecided it ->
          line(it, "requested", SagaLabels.participant(it.request().participant()));
      case Saga.StepRetried it when it.attempt() < 2 ->
          line(it, it.attempt() == 0 ? "postponed" : "requested", "");
      case Saga.StepRetried it -> line(it, "retried", "attempt " + it.attempt());
      case Saga.StepDone it ->
          line(
              it,
              SagaLabels.outcome(it.step(), it.results()),
              SagaLabels.result(it.results()).orElse(""));
      case Saga.StepRefused it -> line(it, "refused", it.reason());
      case Saga.StepUnknown it -> line(it, "unknown", it.reason());
      case Saga.SagaTurned it -> line(it, "compensating", it.reason());
      case Saga.CompensationDecided it ->
          line(it, "compensating", SagaLabels.participant(it.request().participant()));
      case Saga.CompensationDone it -> line(it, "compensated", "");
      case Saga.CompensationFailed it -> line(it, "compensation-failed", it.reason());
      case Saga.DeadlinePassed it -> line(it, "deadline-passed", "");
      case Saga.SagaParked it -> line(it, "parked", it.reason());
      case Saga.SagaResumed it -> line(it, "resumed", "by " + it.by());
      case Saga.SagaAbandoned it -> line(it, "abandoned", "by " + it.by() + ": " + it.reason());
      case Saga.SagaEnded it -> line(it, SagaLabels.name(it.outcome()), "");
    };
  }

  private static Line line(Saga.Event event, String name, String detail) {
    String step = event instanceof Saga.StepEvent it ? LocalStep.label(it.step()) : "";
    return new Line(event.at(), step, name, detail);
  }
}
