package dev.troupe.clusterjournal.failover;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.clusterjournal.failover.DowningState.Suspicion;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Member 1 decides, and 1 to 3 are the voters. The suspicion 12 means that 1 cannot reach 2. */
class DowningStateTest {

  private static final Duration STABLE = ofMillis(200);
  private static final Duration CAUTIOUS = ofSeconds(4);
  private static final Duration RECONNECT = ofSeconds(6);
  private static final List<Long> VOTERS = List.of(1L, 2L, 3L);

  private Duration now = Duration.ZERO;
  private List<Long> members = List.of(1L, 2L, 3L, 4L, 5L);
  private List<Long> up = members;
  private List<Long> responding = List.of();
  private boolean hasLeader = true;
  private final DowningState state =
      new DowningState(
          1, new DowningSettings(STABLE, CAUTIOUS, ofSeconds(10), RECONNECT, ofSeconds(6)), now);

  /** Observes these suspicions for this long, and returns the decision. */
  private List<Long> after(Duration time, Integer... suspicions) {
    var all = Stream.of(suspicions).map(it -> new Suspicion(it / 10, it % 10)).toList();
    for (Duration end = now.plus(time); now.compareTo(end) <= 0; now = now.plusMillis(100)) {
      state.observe(new DowningState.View(members, up, all), now);
      state.observeGroup(hasLeader, DowningStateTest::isQuorum);
    }
    return state.isDue() ? decide() : List.of();
  }

  private List<Long> decide() {
    return state.decide(VOTERS, DowningStateTest::isQuorum, responding);
  }

  private static boolean isQuorum(List<Long> kept) {
    return kept.stream().filter(VOTERS::contains).count() >= 2;
  }

  @BeforeEach
  void settle() {
    after(ofSeconds(10));
  }

  @Test
  void oneDecisionCoversAWholePartition() {
    assertThat(after(ofMillis(100), 12)).isEmpty();
    assertThat(after(ofMillis(100), 12, 14)).isEmpty();
    assertThat(after(ofMillis(100), 12, 14)).containsExactly(2L, 4L);
  }

  @Test
  void noDecisionTakesTheQuorumAway() {
    assertThat(after(CAUTIOUS, 12, 13)).isEmpty();
    assertThat(decide()).isEmpty();
  }

  @Test
  void cutBetweenTwoOthersDownsOneOfThemLater() {
    assertThat(after(STABLE, 24, 42)).isEmpty();
    assertThat(after(CAUTIOUS, 24, 42)).containsExactly(4L);
  }

  @Test
  void memberThatSuspectsSeveralOthersIsDownedInsteadOfThem() {
    assertThat(after(CAUTIOUS, 24, 25)).containsExactly(2L);
  }

  @Test
  void voterStaysIfTheQuorumNeedsIt() {
    assertThat(after(CAUTIOUS, 13, 24, 25)).containsExactly(3L, 4L, 5L);
  }

  @Test
  void threeWitnessesReplaceTheOwnFailureDetector() {
    assertThat(after(STABLE, 25, 35, 45)).containsExactly(5L);
  }

  @Test
  void suspicionsOfADownedMemberDoNotCount() {
    members = List.of(1L, 2L, 3L, 4L);
    assertThat(after(CAUTIOUS, 54)).isEmpty();
  }

  @Test
  void changeOfMembersDelaysTheNextDecision() {
    members = List.of(1L, 2L, 3L, 4L);
    assertThat(after(CAUTIOUS.minus(STABLE), 14)).isEmpty();
    assertThat(after(STABLE, 14)).containsExactly(4L);
  }

  @Test
  void joiningMemberGetsMoreTime() {
    up = VOTERS;
    assertThat(after(CAUTIOUS.minus(STABLE), 14)).isEmpty();
    assertThat(after(STABLE, 14)).containsExactly(4L);
  }

  @Test
  void ownPauseDoesNotCountAgainstOthers() {
    after(Duration.ZERO, 14);
    now = now.plusSeconds(30);
    assertThat(after(CAUTIOUS.minus(STABLE), 14)).isEmpty();
  }

  @Test
  void membersHaveTimeToReconnectWhenTheMajorityReturns() {
    after(ofSeconds(30), 12, 13);
    assertThat(after(RECONNECT.minus(STABLE), 13)).isEmpty();
    assertThat(after(STABLE, 13)).containsExactly(3L);
  }

  @Test
  void outageThatTheFailureDetectorMissedAlsoSuspendsDecisions() {
    hasLeader = false;
    after(ofSeconds(3));
    hasLeader = true;
    assertThat(after(CAUTIOUS, 13)).isEmpty();
  }

  @Test
  void ordinaryElectionDelaysNoDecision() {
    hasLeader = false;
    after(ofMillis(1600));
    hasLeader = true;
    assertThat(after(STABLE, 13)).containsExactly(3L);
  }

  @Test
  void memberThatRespondsToTheLeaderIsNotDowned() {
    responding = List.of(2L, 3L);
    assertThat(after(ofSeconds(50), 13, 23, 14)).containsExactly(4L);
  }
}
