package dev.troupe.scenarios.blackfriday.checkers;

import static dev.troupe.checkers.Verdict.BROKEN;
import static dev.troupe.checkers.Verdict.HOLDS;
import static dev.troupe.checkers.Verdict.UNKNOWN;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.checkers.Verdict;
import dev.troupe.checkers.history.HistoryRecorder;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** In each history, n1 is down from second 10 to second 30, and n2 and n3 observe it. */
class DetectionCheckersTest {

  private long nanos;
  private final HistoryRecorder history = HistoryRecorder.inMemory(() -> nanos);

  @BeforeEach
  void crash() {
    List.of("n1", "n2", "n3").forEach(node -> note("node", event(0, node)));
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
  void interruptedObserverMustStillSeeTheReturn() {
    detects("n2", 17);
    down("n2", 18, 19);
    down("n3", 18, 19);
    assertVerdicts(HOLDS, BROKEN, BROKEN);
  }

  private void assertVerdicts(Verdict phi, Verdict gossip, Verdict heartbeats) {
    nanos = 60_000_000_000L;
    note("end", event(60, "n1"));
    assertThat(
            Stream.of(new PhiDetectsTheCrash(), new GossipTracksTheNode(), new HeartbeatsResume()))
        .map(it -> it.check(history.history()).verdict())
        .containsExactly(phi, gossip, heartbeats);
  }

  private void down(String node, int from, int until) {
    note("fault", event(from, node).put("what", "crashed"));
    note("fault", event(until, node).put("what", "started"));
    note("fault", event(until, node).put("what", "up"));
  }

  private void detects(String observer, int second) {
    sees(event(second, observer).put("to", "SUSPECT").put("phi", 9).put("status", "down"));
  }

  private void seesItReturn(String observer) {
    sees(event(32, observer).put("to", "HEALTHY").put("phi", 0).put("status", "up"));
  }

  private void sees(ObjectNode change) {
    note("level-changed", change.deepCopy().put("peer", "n1"));
    note("member-changed", change.deepCopy().put("member", "n1"));
  }

  private static ObjectNode event(int second, String node) {
    return JsonNodeFactory.instance.objectNode().put("at", second * 1_000_000L).put("node", node);
  }

  private void note(String function, ObjectNode event) {
    history.invoke(0, function, event);
    history.ok(0);
  }
}
