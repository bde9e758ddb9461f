package dev.troupe.consensus.replicatedlog.raft;

import static dev.troupe.consensus.replicatedlog.raft.MemberFixture.MS;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.consensus.replicatedlog.Letter.Append;
import dev.troupe.consensus.replicatedlog.Settings;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Group time never runs ahead of real time. */
class GroupTimeTest {

  private final GroupTime time = new GroupTime(Settings.of("voters = [n1]").timing());

  /** Lease holders could not renew during the pause. */
  @Test
  void pauseOfTheLeaderCountsAsAtMostOneElectionTimeout() {
    time.lead(10_000, 0);
    assertThat(time.at(300 * MS)).isEqualTo(10_300);
    assertThat(time.at(60_000 * MS)).isEqualTo(10_700);
    assertThat(time.at(60_100 * MS)).isEqualTo(10_800);
  }

  @Test
  void newLeaderContinuesFromItsLogAlone() {
    time.lead(10_000, 0);
    assertThat(time.at(300 * MS)).isEqualTo(10_300);
    long later = Duration.ofHours(5).toNanos();
    time.lead(10_000, later);
    assertThat(time.at(later)).isEqualTo(10_000);
  }

  @Test
  void expiryIsScheduledWhenTheMonotonicClockIsNegative() {
    time.lead(10_000, -5_000 * MS);
    assertThat(time.when(10_100)).isEqualTo(-4_900 * MS);
  }

  private static long timeAtElectionAfter(long... announced) {
    var member = new MemberFixture("");
    for (int term = 1; term <= announced.length; term++) {
      member.hear("n2", term, new Append(0, 0, List.of(), 0, 1, Append.NEVER, announced[term - 1]));
    }
    return member.store().lead().protocol.server().time.at(member.now);
  }

  @Test
  void timeAnnouncedByAnOlderBuildCountsUntilANewerBuildLeads() {
    assertThat(timeAtElectionAfter(60_000)).isEqualTo(60_000);
    assertThat(timeAtElectionAfter(60_000, 0)).isEqualTo(1);
  }
}
