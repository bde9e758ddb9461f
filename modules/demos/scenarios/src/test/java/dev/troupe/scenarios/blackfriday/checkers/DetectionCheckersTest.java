package dev.troupe.scenarios.blackfriday.checkers;

import static dev.troupe.checkers.Verdict.BROKEN;
import static dev.troupe.checkers.Verdict.HOLDS;
import static dev.troupe.checkers.Verdict.UNKNOWN;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.checkers.Verdict;
import dev.troupe.core.trace.TraceEvent;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.BiConsumer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** In each run, n1 is down from second 10 to second 30, and n2 and n3 observe it. */
class DetectionCheckersTest {

  private final List<TraceEvent> events = new ArrayList<>();

  @BeforeEach
  void crash() {
    down("n1", 10, 30);
  }

  @Test
  void detectionCountsAlthoughBothObserversExitLater() {
    down("n3", 11, 12);
    detects("n2", 17);
    down("n2", 18, 19);
    seesItReturn("n2");
    assertVerdicts(HOLDS, HOLDS, HOLDS);
  }

  @Test
  void interruptedObserversThatSawNothingProveNothing() {
    down("n3", 11, 12);
    down("n2", 18, 19);
    assertVerdicts(UNKNOWN, UNKNOWN, UNKNOWN);
  }

  @Test
  void observerThatStaysUpMustSuspectAlthoughTheOtherExits() {
    down("n3", 11, 12);
    seesItReturn("n2");
    assertVerdicts(BROKEN, UNKNOWN, HOLDS);
  }

  @Test
  void oneLateObserverIsAViolation() {
    detects("n2", 25);
    detects("n3", 26);
    seesItReturn("n2");
    seesItReturn("n3");
    assertVerdicts(BROKEN, BROKEN, HOLDS);
  }

  @Test
  void gossipVerdictCountsAlthoughTheNodeIsAlreadyStartingAgain() {
    events.clear();
    down("n1", 10, 16);
    add(18, "n2", "member-changed", "member", "n1", "status", "up");
    assertVerdicts(UNKNOWN, UNKNOWN, UNKNOWN);

    add(17, "n2", "member-changed", "member", "n1", "status", "down");
    assertVerdicts(UNKNOWN, HOLDS, UNKNOWN);
  }

  @Test
  void interruptedObserverMustStillSeeTheReturn() {
    detects("n2", 17);
    down("n2", 18, 19);
    down("n3", 18, 19);
    assertVerdicts(HOLDS, BROKEN, BROKEN);
  }

  private void assertVerdicts(Verdict phi, Verdict gossip, Verdict heartbeats) {
    events.sort(Comparator.comparingLong(TraceEvent::atMicros));
    var run = new Timeline(List.of("n1", "n2", "n3"), events, 60_000_000);
    assertThat(
            List.of(
                verdict(run, PhiDetectsTheCrash::check),
                verdict(run, GossipTracksTheNode::check),
                verdict(run, HeartbeatsResume::check)))
        .containsExactly(phi, gossip, heartbeats);
  }

  private static Verdict verdict(Timeline run, BiConsumer<Timeline, Cases> expectation) {
    var results = new ArrayList<Boolean>();
    expectation.accept(run, new Cases((holds, violation, values) -> results.add(holds)));
    return results.isEmpty() ? UNKNOWN : results.contains(false) ? BROKEN : HOLDS;
  }

  private void down(String node, int from, int until) {
    add(from, node, "crashed");
    add(until, node, "node-started");
    add(until, node, "member-up");
  }

  private void detects(String observer, int second) {
    add(second, observer, "level-changed", "peer", "n1", "to", "SUSPECT", "phi", 9);
    add(second, observer, "member-changed", "member", "n1", "status", "down");
  }

  private void seesItReturn(String observer) {
    add(32, observer, "level-changed", "peer", "n1", "to", "HEALTHY", "phi", 0);
    add(32, observer, "member-changed", "member", "n1", "status", "up");
  }

  private void add(int second, String node, String what, Object... details) {
    events.add(TraceEvent.of(second * 1_000_000L, node, what, details));
  }
}
