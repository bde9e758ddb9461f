package dev.troupe.scenarios.blackfriday;

import dev.troupe.harness.recording.Marks;
import dev.troupe.scenarios.application.ApplicationJob;
import dev.troupe.scenarios.blackfriday.checkers.SagasFailOver;
import dev.troupe.scenarios.blackfriday.checkers.Timeline;
import dev.troupe.scenarios.stage.Job;
import java.time.Duration;

/** Gives {@link ShopWorkload} its name in scripts, a naive twin, and the story of its report. */
public final class BlackFriday {

  /** The routine of several orders per second would hide the events of a failure. */
  private static final Marks MARKS =
      ApplicationJob.MARKS
          .line("an order ends", "saga-ended")
          .unlisted("saga-started", "step-decided", "step-done", "step-refused")
          .unlisted("saga-compensating", "compensation-decided", "compensation-done")
          .unlisted("reserved", "charged", "shipped", "refunded", "released")
          .unlisted("homes-settled", "emergent-leader");

  /**
   * Pekko's defaults: 5 s to detect a crash, 20 s to down the node, and a margin of 20 s. Scripts
   * of 0.6.0 leave no time for that, because its nodes had faster settings.
   */
  private static final Duration FAILOVER = Duration.ofSeconds(45);

  private BlackFriday() {}

  public static Job job() {
    return ApplicationJob.of("black-friday", ShopOrTwin.class, FAILOVER)
        .twin(
            "hints", "no hints are stored for a replica that missed a write", ShopOrTwin.TWIN, true)
        .reached("hints-replayed", run -> run.later("hints-replayed"))
        .reached("sagas-recovered", run -> run.later("sagas-recovered"))
        .reached(
            "sagas-moved", run -> SagasFailOver.moved(new Timeline(run.nodes(), run.later(), 0)))
        .reached("charge-refunded", run -> run.later("refunded"))
        .tracePoints(
            "charged",
            "reserved",
            "shipped",
            "refunded",
            "level-changed",
            "member-failed",
            "hints-stored",
            "hints-replayed",
            "sagas-recovered")
        .marks(MARKS)
        .story(Story::of);
  }
}
