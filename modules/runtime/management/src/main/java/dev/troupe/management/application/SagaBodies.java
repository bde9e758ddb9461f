package dev.troupe.management.application;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.troupe.transactions.saga.LocalStep;
import dev.troupe.transactions.saga.Saga.Page;
import dev.troupe.transactions.saga.Saga.Standing;
import dev.troupe.transactions.saga.Saga.StepStanding;
import dev.troupe.transactions.saga.Saga.Summary;
import dev.troupe.transactions.saga.SagaLabels;
import dev.troupe.transactions.saga.SagaStatus;
import dev.troupe.transactions.saga.ShardSurvey;
import dev.troupe.transactions.typedsaga.SagaInventory;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Sagas as HTTP clients see them. */
final class SagaBodies {

  private SagaBodies() {}

  record SummaryBody(
      String id,
      String definition,
      int version,
      SagaStatus state,
      String note,
      Instant started,
      Instant since,
      boolean pastDeadline) {

    static SummaryBody of(Summary it) {
      return new SummaryBody(
          it.id().toString(),
          it.definition(),
          it.version(),
          it.status(),
          it.note(),
          it.started(),
          it.since(),
          it.pastDeadline());
    }
  }

  record SagaBody(
      @JsonUnwrapped SummaryBody summary,
      @JsonInclude Optional<Instant> deadline,
      Map<String, String> facts,
      List<StepBody> steps,
      Optional<RemediesBody> remedies) {

    static SagaBody of(Standing it, Optional<RemediesBody> remedies) {
      var summary =
          new SummaryBody(
              it.id().toString(),
              it.definition(),
              it.version(),
              it.status(),
              it.note(),
              it.started(),
              it.since(),
              it.pastDeadline());
      return new SagaBody(
          summary,
          it.deadline(),
          it.facts().entries(),
          it.steps().stream().map(StepBody::of).toList(),
          remedies);
    }
  }

  /**
   * @param at the participant
   * @param signal the name of the signal that the step waits for
   */
  record StepBody(
      String step,
      String at,
      String state,
      int attempts,
      Instant since,
      String note,
      Optional<String> result,
      Optional<String> signal) {

    static StepBody of(StepStanding it) {
      return new StepBody(
          LocalStep.label(it.name()),
          SagaLabels.participant(it.participant()),
          SagaLabels.state(it),
          it.attempts(),
          it.since(),
          it.note(),
          SagaLabels.result(it.results()),
          Optional.of(it.name())
              .filter(name -> name.startsWith(LocalStep.SIGNAL))
              .map(name -> name.substring(LocalStep.SIGNAL.length()).replaceFirst("#\\d+$", "")));
    }
  }

  record PageBody(Map<SagaStatus, Long> counts, boolean more, List<SummaryBody> sagas) {

    static PageBody of(Page it) {
      return new PageBody(
          it.counts(), it.more(), it.sagas().stream().map(SummaryBody::of).toList());
    }
  }

  /**
   * @param failing those of the running and compensating sagas whose last attempt has failed; empty
   *     while a node runs an earlier release
   * @param waiting those that sleep or wait for a signal
   */
  record Overview(
      Map<SagaStatus, Long> counts,
      Optional<Long> failing,
      Optional<Long> waiting,
      List<String> failingIds,
      boolean more,
      List<SagaBody> sagas) {}

  record Resumed(int resumed) {}

  /**
   * @param value JSON
   */
  record SignalValue(String value) {}

  record Signaled(String saga, String delivery) {}

  /**
   * @param omission why names that this node does not run are missing; empty if none is
   */
  record Versions(List<VersionBody> versions, String omission) {
    static Versions of(SagaInventory.Report report) {
      return new Versions(
          report.rows().stream().map(it -> VersionBody.of(it.name(), it.counted())).toList(),
          report.omission().orElse(""));
    }
  }

  /**
   * @param stranded those of the unfinished sagas whose node cannot run this version
   * @param deployed whether any node can run it
   */
  record VersionBody(
      String definition,
      int version,
      long unfinished,
      long stranded,
      boolean deployed,
      String note) {

    static VersionBody of(String definition, ShardSurvey.Version it) {
      return new VersionBody(
          definition, it.version(), it.unfinished(), it.stranded(), it.isDeployed(), note(it));
    }

    private static String note(ShardSurvey.Version it) {
      if (it.version() == ShardSurvey.Version.UNCOUNTED) {
        return it.isDeployed()
            ? "stored by an earlier release, and still being counted"
            : "stored by an earlier release, and no node runs them: deploy a build that has this saga";
      } else if (!it.isDeployed()) {
        return "no node can run this version: deploy a build that has it";
      }
      return it.stranded() > 0 ? it.stranded() + " wait until their nodes have this version" : "";
    }
  }

  record Changed(String saga, String state, String see) {}

  record ByOperator(String by) {}

  /**
   * @param as done or undone
   * @param result JSON, or null if the step has none
   */
  record Settlement(
      String step, String as, @JsonInclude Optional<String> result, String by, String reason) {}

  record WithReason(String by, String reason) {}
}
