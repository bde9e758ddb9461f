package dev.troupe.scenarios.blackfriday.checkers;

import dev.troupe.core.trace.TraceEvent;

/**
 * Checks that every member lists a crashed node as down within 15 s, and as up after its restart.
 */
public final class GossipTracksTheNode {
  public static final String NAME = "gossip-tracks-the-node";

  private GossipTracksTheNode() {}

  public static String check(Timeline run, Cases cases) {
    for (Observation it : Observation.all(run)) {
      boolean wasGone =
          it.verdict(it.statuses()).filter(GossipTracksTheNode::isGone).isPresent()
              || it.detectedDuringRestart(
                  it.statuses(), GossipTracksTheNode::isGone, GossipTracksTheNode::isUp);
      boolean isBack = it.afterRestart(it.statuses(), GossipTracksTheNode::isUp);
      // Gossip needs the other members as accusers.
      if (wasGone ? isBack || it.crash().isHealed() : it.allHadTime()) {
        cases.check(
            wasGone && isBack,
            wasGone
                ? "%s never listed %s as up after its restart"
                : "%s still listed %s as up 15 s after its crash",
            it.observer(),
            it.node());
      } else {
        cases.skip(1, wasGone ? "recoveries while a fault lasted" : Observation.INTERRUPTED);
      }
    }
    return cases.summary("%d members listed it as down, and later as up".formatted(cases.count()));
  }

  private static boolean isGone(TraceEvent change) {
    return change.text("status").equals("down") || change.text("status").equals("left");
  }

  private static boolean isUp(TraceEvent change) {
    return change.text("status").equals("up");
  }
}
