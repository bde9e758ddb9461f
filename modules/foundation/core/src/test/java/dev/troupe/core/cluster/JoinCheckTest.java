package dev.troupe.core.cluster;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.node.formation.Greeting;
import java.util.List;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

class JoinCheckTest {
  private final JoinCheck check = new JoinCheck("c", List.of("a", "b", "c"), ofSeconds(60));

  private List<String> awaitedAfter(int second, String from, boolean isReply, String... reachable) {
    check.received(
        new Greeting(
            from,
            1,
            new TreeSet<>(List.of(1L)),
            "",
            !isReply,
            List.of(reachable),
            List.of(),
            "",
            List.of()),
        ofSeconds(second));
    return check.awaited(ofSeconds(second));
  }

  @Test
  void nodeWaitsForAReplyOfEachReachableMember() {
    assertThat(awaitedAfter(0, "a", true, "a", "b", "c", "d")).containsExactly("b", "d");
    assertThat(awaitedAfter(1, "b", false, "a", "b")).containsExactly("b");
    assertThat(awaitedAfter(2, "b", true, "a", "b")).isEmpty();
  }

  @Test
  void nodeWaitsWhileMembersReportThatItsPreviousRunIsLeaving() {
    var uids = new TreeSet<>(List.of(1L));
    var all = List.of("a", "b", "c");
    check.received(
        new Greeting("a", 1, uids, "", false, all, List.of("b"), "", List.of()), ofSeconds(0));
    assertThat(check.isStillLeaving(ofSeconds(0))).isFalse();
    check.received(
        new Greeting("a", 1, uids, "", false, all, List.of("c"), "", List.of()), ofSeconds(1));
    assertThat(check.isStillLeaving(ofSeconds(1))).isTrue();
    assertThat(check.isStillLeaving(ofSeconds(2))).isFalse();
  }

  @Test
  void nodeThatTheMajorityNeedsJoinsAtOnce() {
    assertThat(awaitedAfter(0, "a", true, "a", "c", "d")).isEmpty();
  }

  @Test
  void waitEndsWhenTheClusterIsSilentOrAtTheDeadline() {
    awaitedAfter(0, "a", true, "a", "b");
    assertThat(check.awaited(ofSeconds(6))).isEmpty();
    assertThat(awaitedAfter(59, "a", true, "a", "b")).containsExactly("b");
    assertThat(check.awaited(ofSeconds(60))).isEmpty();
  }
}
