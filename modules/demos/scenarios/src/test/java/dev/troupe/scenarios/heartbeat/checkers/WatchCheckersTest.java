package dev.troupe.scenarios.heartbeat.checkers;

import static dev.troupe.checkers.Verdict.BROKEN;
import static dev.troupe.checkers.Verdict.HOLDS;
import static dev.troupe.checkers.Verdict.UNKNOWN;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.troupe.checkers.Checker;
import dev.troupe.checkers.Verdict;
import dev.troupe.checkers.history.History;
import dev.troupe.checkers.history.HistoryException;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Each checker on small stories: what breaks it, and what only looks like it. */
class WatchCheckersTest {

  private static void checked(Checker checker, Story story, Verdict verdict) {
    var result = checker.check(story.history());
    assertThat(result.verdict()).as("%s", result).isEqualTo(verdict);
    assertThat(result.evidence().isEmpty()).isEqualTo(verdict != BROKEN);
  }

  // nobody-failed-needlessly

  private static void needless(Story story) {
    checked(new NobodyFailedNeedlessly(), story, BROKEN);
  }

  private static void needed(Story story) {
    checked(new NobodyFailedNeedlessly(), story, HOLDS);
  }

  @Test
  void runningNodeMustNotBeFailed() {
    needless(Story.calm().fails(10, 1, 2));
    needed(Story.calm().verdict(10, 1, 2, "healthy", "suspect"));
  }

  @Test
  void threeSecondPauseIsToleratedAndFiveIsNot() {
    needless(Story.calm().fault(10, "paused", 2).fails(12.5, 1, 2).fault(13, "resumed", 2));
    needed(Story.calm().fault(10, "paused", 2).fails(14.6, 1, 2).fault(15, "resumed", 2));
  }

  @Test
  void observersOwnPauseJustifiesNoVerdict() {
    needless(Story.calm().fault(10, "paused", 1).fault(16, "resumed", 1).fails(16.1, 1, 2));
  }

  @Test
  void unnoticeableObserverPauseMayJustifyAVerdict() {
    needed(
        Story.calm()
            .fault(10, "paused", 2)
            .fault(14.6, "paused", 1)
            .fault(14.8, "resumed", 2)
            .fault(15.1, "resumed", 1)
            .fails(15.1, 1, 2));
  }

  @Test
  void crashedAndOneWayPartitionedNodesMayBeFailed() {
    needed(Story.calm().fault(10, "crashed", 2).fails(14.6, 1, 2));
    needed(Story.calm().link(10, 2, 1, "drop").fails(14.6, 1, 2));
    needless(Story.calm().link(10, 1, 2, "drop").fails(14.6, 1, 2));
    needless(Story.calm().link(10, 2, 3, "drop").fails(14.6, 1, 2));
  }

  @Test
  void oldOutageJustifiesNoFailure() {
    needless(Story.calm().fault(10, "crashed", 2).fault(20, "up", 2).fails(22, 1, 2));
  }

  @Test
  void consecutiveFaultsAddUpWithoutAHeartbeatBetween() {
    var row = Story.calm().fault(10, "paused", 2).fault(12, "resumed", 2);
    needed(row.link(12.5, 2, 1, "stall").fails(14.6, 1, 2));
    var apart = Story.calm().fault(10, "paused", 2).fault(12, "resumed", 2);
    needless(apart.link(12.7, 2, 1, "stall").fails(14.6, 1, 2));
  }

  @Test
  void slowLinkDelaysByAtMostItsMaximumLatency() {
    needless(Story.calm().slow(10, 2, 1, 1000, 1000).fails(12.5, 1, 2));
    needless(Story.calm().slow(10, 2, 1, 1000, 1000).fails(30, 1, 2));
    needed(Story.calm().slow(10, 2, 1, 3000, 2000).fails(14.6, 1, 2));
  }

  @Test
  void restartedPeerNeedsTheReverseLinkToFindItsObserver() {
    var cut = Story.calm().fault(10, "crashed", 2).fault(12, "up", 2).link(12, 1, 2, "stall");
    needed(cut.fails(14.7, 1, 2));
    var clear = Story.calm().fault(10, "crashed", 2).fault(12, "up", 2).link(13, 1, 2, "stall");
    needless(clear.fails(14.7, 1, 2));
    var healed = Story.calm().link(11, 1, 2, "drop").fault(10, "crashed", 2).fault(12, "up", 2);
    needless(healed.link(13, 1, 2, "pass").fails(15, 1, 2));
    var slow = Story.calm().slow(5, 1, 2, 1000, 1500).fault(10, "crashed", 2).fault(12, "up", 2);
    needed(slow.fails(14.7, 1, 2));
  }

  @Test
  void heartbeatsInFlightOnASlowLinkMayBeLost() {
    needed(Story.calm().slow(5, 2, 1, 1000, 2000).link(20, 2, 1, "drop").fails(22.5, 1, 2));
    needless(Story.calm().slow(5, 2, 1, 1000, 2000).fault(20, "paused", 2).fails(22.5, 1, 2));
  }

  @Test
  void heartbeatsAfterASlowLinkQueueBehindDelayedOnes() {
    var story = Story.calm().slow(10, 2, 1, 2000, 3000).link(10.5, 2, 1, "pass");
    needed(story.fails(14.6, 1, 2));
  }

  // nobody-suspected-needlessly

  private static void suspected(double at, Story story, Verdict verdict) {
    checked(
        new NobodySuspectedNeedlessly(), story.verdict(at, 1, 2, "healthy", "suspect"), verdict);
  }

  @Test
  void runningNodeMustNotBeSuspectedForAnothersPause() {
    suspected(10, Story.calm(), BROKEN);
    suspected(13, Story.calm().fault(10, "paused", 1).fault(13, "resumed", 1), BROKEN);
    suspected(12, Story.calm().fault(10, "paused", 2), HOLDS);
    suspected(13, Story.calm().slow(10, 2, 1, 1000, 1000), HOLDS);
  }

  @Test
  void existingSuspicionMayRemain() {
    checked(
        new NobodySuspectedNeedlessly(),
        Story.calm().verdict(10, 1, 2, "failed", "suspect").verdict(11, 1, 2, "unknown", "suspect"),
        HOLDS);
  }

  // the-dead-are-found

  private static final Checker FOUND = new TheDeadAreFound();

  private static Story death(double suspected, double failed) {
    var story = Story.calm().fault(20, "crashed", 5);
    for (int node = 1; node <= 4; node++) {
      story.verdict(node == 1 ? suspected : 22, node, 5, "healthy", "suspect");
    }
    for (int node = 1; node <= 4; node++) {
      story.verdict(node == 1 ? failed : 25, node, 5, "suspect", "failed");
    }
    return story;
  }

  @Test
  void crashMustBeDetectedInTime() {
    checked(FOUND, death(22, 25).allSay(40, "failed"), HOLDS);
    checked(FOUND, death(23.1, 25).allSay(40, "failed"), BROKEN);
    checked(FOUND, death(22, 26.1).allSay(40, "failed"), BROKEN);
    checked(FOUND, Story.calm().fault(20, "crashed", 5).allSay(40, "healthy"), BROKEN);
  }

  @Test
  void busyMachineHasItsSlackAndNoMore() {
    checked(FOUND, death(23.9, 26.9).slack(1000).allSay(40, "failed"), HOLDS);
    checked(FOUND, death(23.9, 27.1).slack(1000).allSay(40, "failed"), BROKEN);
  }

  @Test
  void directFailureCountsAsSuspicion() {
    var story = Story.calm().fault(20, "crashed", 5);
    for (int node = 1; node <= 4; node++) {
      story.verdict(22, node, 5, "healthy", "failed");
    }
    checked(FOUND, story.allSay(40, "failed"), HOLDS);
  }

  @Test
  void noCrashOfSixSecondsIsUnknown() {
    checked(FOUND, Story.calm().allSay(40, "healthy"), UNKNOWN);
    checked(
        FOUND,
        Story.calm().fault(20, "crashed", 5).fault(25, "up", 5).allSay(40, "healthy"),
        UNKNOWN);
    checked(FOUND, Story.calm().fault(20, "crashed", 5).allSay(25, "healthy"), UNKNOWN);
  }

  @Test
  void detectionTimesDoNotApplyToAFaultyObserver() {
    for (Story story :
        List.of(
            Story.calm().fault(15, "paused", 1).fault(15.2, "resumed", 1).link(15, 2, 1, "drop"),
            Story.calm().link(18, 5, 1, "drop"),
            Story.calm().slow(2, 5, 1, 100, 100).link(3, 5, 1, "pass"),
            Story.calm().fault(5, "paused", 5).fault(7, "resumed", 5),
            Story.calm().verdict(5, 1, 5, "healthy", "suspect"))) {
      story.fault(20, "crashed", 5);
      for (int node = 2; node <= 4; node++) {
        story.fails(22.5, node, 5);
      }
      var result = FOUND.check(story.allSay(40, "failed").history());
      assertThat(result.verdict()).as("%s", result).isEqualTo(HOLDS);
      assertThat(result.detail()).contains("3 detections checked", "; skipped: ");
    }
  }

  @Test
  void overlappingCrashesMustBothBeDetected() {
    var story = Story.calm().fault(20, "crashed", 5).fault(21, "crashed", 4);
    for (int node = 1; node <= 3; node++) {
      story.fails(22, node, 5).verdict(23, node, 4, "healthy", "suspect");
    }
    checked(FOUND, story.allSay(40, "failed"), BROKEN);
    for (int node = 1; node <= 3; node++) {
      story.verdict(26, node, 4, "suspect", "failed");
    }
    checked(FOUND, story, HOLDS);
  }

  @Test
  void crashOfMostPeersMustBeSuspectedAndIsThenUnknown() {
    var story =
        Story.calm().fault(20, "crashed", 3).fault(20, "crashed", 4).fault(20, "crashed", 5);
    checked(FOUND, story.allSay(40, "suspect"), BROKEN);
    for (int peer = 3; peer <= 5; peer++) {
      story.verdict(22, 1, peer, "healthy", "suspect").verdict(22, 2, peer, "healthy", "suspect");
    }
    checked(FOUND, story, UNKNOWN);
    assertThat(FOUND.check(story.history()).detail()).contains("lost most of its peers (6)");
  }

  @Test
  void detectionTimesApplyToDistantNodesButNotToIrregularHeartbeats() {
    checked(FOUND, death(25, 28).slow(2, 5, 1, 100, 900).allSay(40, "failed"), HOLDS);
    checked(FOUND, death(25, 28).slow(2, 5, 1, 50, 100).allSay(40, "failed"), BROKEN);
  }

  @Test
  void longSilenceAndRestartsDoNotMakeHeartbeatsIrregular() {
    for (Story story :
        List.of(
            Story.calm().link(1, 5, 1, "drop").link(6, 5, 1, "pass"),
            Story.calm().fault(1, "paused", 5).fault(2, "crashed", 5).fault(3, "up", 5))) {
      story.fault(20, "crashed", 5);
      for (int node = 2; node <= 4; node++) {
        story.fails(22.5, node, 5);
      }
      checked(FOUND, story.allSay(40, "failed"), BROKEN);
    }
  }

  // evictions-are-capped

  private static final Checker CAPPED = new EvictionsAreCapped();

  @Test
  void twoOfFourMayBeFailedAtOnceAndAThirdMayNot() {
    checked(CAPPED, twoFailed(), HOLDS);
    checked(CAPPED, twoFailed().fails(69, 1, 3), BROKEN);
    checked(CAPPED, twoFailed().fails(71, 1, 3), HOLDS);
    checked(CAPPED, twoFailed().fails(10, 2, 1), HOLDS);
  }

  private static Story twoFailed() {
    return Story.calm().fails(10, 1, 2).fails(10, 1, 4);
  }

  @Test
  void recoveredPeersAndEarlierIncarnationsDoNotCountAsEvictions() {
    checked(CAPPED, twoFailed().verdict(20, 1, 2, "failed", "healthy").fails(30, 1, 3), HOLDS);
    checked(CAPPED, twoFailed().fault(20, "crashed", 1).fault(21, "up", 1).fails(30, 1, 3), HOLDS);
  }

  @Test
  void noPeerMayBeFailedWhileMostAreUnreachable() {
    checked(CAPPED, vanish(3), BROKEN);
    checked(CAPPED, vanish(2), HOLDS);
  }

  private static Story vanish(int peers) {
    var story = Story.calm();
    for (int peer = 2; peer < 2 + peers; peer++) {
      story.link(10, peer, 1, "drop");
    }
    for (int peer = 2; peer < 2 + peers; peer++) {
      story.verdict(12, 1, peer, "healthy", "suspect");
    }
    return story.verdict(15, 1, 2, "suspect", "failed");
  }

  // no-flapping

  private static final Checker FLAPPING = new NoFlapping();

  private static Story flap(Story story, double... times) {
    for (double at : times) {
      story.verdict(at, 1, 2, "healthy", "suspect").verdict(at + 1, 1, 2, "suspect", "healthy");
    }
    return story;
  }

  @Test
  void repeatedSuspicionOfALatePeerIsFlapping() {
    checked(FLAPPING, flap(Story.calm(), 20), HOLDS);
    checked(FLAPPING, flap(Story.calm(), 20, 30), BROKEN);
    checked(FLAPPING, flap(Story.calm().slow(5, 2, 1, 500, 500), 20, 30), BROKEN);
    checked(FLAPPING, flap(Story.calm(), 20).verdict(30, 1, 3, "healthy", "suspect"), HOLDS);
  }

  @Test
  void suspicionOfAPausedOrPartitionedPeerIsNotFlapping() {
    checked(
        FLAPPING,
        flap(
            Story.calm()
                .fault(18, "paused", 2)
                .fault(20, "resumed", 2)
                .link(28, 2, 1, "stall")
                .link(30, 2, 1, "pass"),
            20,
            30),
        HOLDS);
  }

  // all-healthy-in-the-end

  private static final Checker HEALTHY = new AllHealthyInTheEnd();

  @Test
  void inTheEndAllMustBeHealthyByTheLastAnswer() {
    checked(HEALTHY, Story.calm().allSay(30, "suspect").allSay(40, "healthy"), HOLDS);
    checked(HEALTHY, Story.calm().allSay(30, "healthy").says(40, 3, "suspect"), BROKEN);
  }

  @Test
  void downNodeIsExcludedFromTheFinalCheck() {
    var story = Story.calm().fault(10, "crashed", 5);
    for (int node = 1; node <= 4; node++) {
      story.says(40, node, "healthy");
    }
    checked(HEALTHY, story, HOLDS);
  }

  @Test
  void answersFromBeforeTheLastFaultDoNotCount() {
    checked(HEALTHY, Story.calm().fault(10, "paused", 5).fault(11, "resumed", 5), UNKNOWN);
  }

  // all

  @Test
  void emptyHistoryIsUnknown() {
    for (Checker checker : all()) {
      assertThat(checker.check(new History(List.of())).verdict())
          .as(checker.name())
          .isEqualTo(UNKNOWN);
    }
  }

  @Test
  void anotherFormatIsRejectedWithItsOperation() {
    var story = Story.calm().verdict(3, 1, 2, "healthy", "dead");
    for (Checker checker : all()) {
      assertThatThrownBy(() -> checker.check(story.history()))
          .isInstanceOf(HistoryException.class)
          .hasMessageContaining("operation 10")
          .hasMessageContaining("dead");
    }
  }

  private static List<Checker> all() {
    return List.of(
        new NobodyFailedNeedlessly(),
        new NobodySuspectedNeedlessly(),
        FOUND,
        CAPPED,
        FLAPPING,
        HEALTHY);
  }
}
