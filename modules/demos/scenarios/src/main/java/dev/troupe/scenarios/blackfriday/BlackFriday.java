package dev.troupe.scenarios.blackfriday;

import dev.troupe.harness.recording.Marks;
import dev.troupe.scenarios.application.ApplicationJob;
import dev.troupe.scenarios.stage.Job;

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

  private BlackFriday() {}

  /** Its nodes run on {@code troupe.conf}, where sagas move 45 s after a crash. */
  public static Job shopping() {
    return job("shopping");
  }

  /**
   * Scripts with this name were written for nodes whose sagas move even if the crashed node is back
   * after 7 s. These timeouts let them move before that node has joined again.
   */
  public static Job withShortTimeouts() {
    return job("black-friday")
        .including("troupe-loopback.conf")
        .nodeSetting("pekko.cluster.split-brain-resolver.stable-after", "3s")
        .nodeSetting("pekko.cluster.down-removal-margin", "1s");
  }

  private static Job job(String name) {
    return ApplicationJob.of(name, ShopOrTwin.class)
        .twin(
            "hints", "no hints are stored for a replica that missed a write", ShopOrTwin.TWIN, true)
        .reached("hints-replayed", run -> run.later("hints-replayed"))
        .reached("sagas-recovered", run -> run.later("sagas-recovered"))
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
