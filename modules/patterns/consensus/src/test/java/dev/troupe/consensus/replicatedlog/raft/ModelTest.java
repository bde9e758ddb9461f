package dev.troupe.consensus.replicatedlog.raft;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.consensus.replicatedlog.Settings;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The minds alone, over thousands of seeds: figure 3 after every step, sessions, reads. */
@Tag("slow")
@Tag("sweep")
class ModelTest {

  private static final List<String> THREE = List.of("n1", "n2", "n3");
  private static final List<String> FIVE = List.of("n1", "n2", "n3", "n4", "n5");

  private static int seeds(int usual) {
    return Integer.getInteger("troupe.model.seeds", usual);
  }

  /** Every other seed has leaders that come and go: more elections, and more logs that differ. */
  private static String hasty(long seed) {
    return seed % 2 == 0 ? "" : "\npre-vote = off, min-election-timeout = 100ms, lease = 80ms";
  }

  private static Map<String, Integer> sweep(
      int seeds, List<String> nodes, String settings, FaultProfile chances) {
    var reached = new TreeMap<String, Integer>();
    for (long seed = 1; seed <= seeds; seed++) {
      var model = new Model(seed, nodes, Settings.small(settings + hasty(seed)));
      try {
        for (int step = 0; step < 3_000; step++) {
          model.step(chances);
        }
        model.calm(Duration.ofSeconds(30));
      } catch (AssertionError | RuntimeException failed) {
        throw new AssertionError("seed " + seed + ": " + failed.getMessage(), failed);
      }
      model.reached.forEach((what, times) -> reached.merge(what, times, Integer::sum));
      reached.merge("applied", model.applied.size(), Integer::sum);
      reached.merge("elections", model.figure3.elections(), Integer::sum);
    }
    return reached;
  }

  @Test
  void invariantsHoldUnderAllFaults() {
    var reached = sweep(seeds(200), THREE, "", FaultProfile.BAD);
    System.out.println(reached);
    assertThat(reached)
        .containsKeys(
            "truncated", "snapshot-installed", "log-compacted", "session expired", "Unknown");
    assertThat(reached)
        .containsKeys("read LINEARIZABLE", "read LEASE", "read BOUNDED", "read LOCAL");
  }

  /** As much drift as the lease allows for: a fifth of the members' time, or a quarter. */
  @Test
  void noStaleReadsAtTheMaximumClockDrift() {
    var reached = sweep(seeds(200), THREE, "max-clock-drift = 0.2", FaultProfile.BAD);
    assertThat(reached).containsKeys("read LEASE", "read BOUNDED");
  }

  @Test
  void invariantsHoldWithFiveVoters() {
    var five = "voters = [n1, n2, n3, n4, n5]";
    assertThat(sweep(seeds(100), FIVE, five, FaultProfile.BAD)).containsKeys("truncated");
  }

  @Test
  void invariantsHoldWhileMembersChange() {
    var reached = sweep(seeds(200), FIVE, "", FaultProfile.BAD_WITH_CHANGES);
    System.out.println(reached);
    assertThat(reached).containsKeys("members-changed", "snapshot-installed", "MembersChanged");
  }

  /** From a majority to few that commit, and back, while voters change and everything fails. */
  @Test
  void invariantsHoldWhileRulesChange() {
    var reached =
        sweep(seeds(200), FIVE, "voters = [n1, n2, n3, n4, n5]", FaultProfile.BAD_WITH_RULES);
    System.out.println(reached);
    assertThat(reached).containsKeys("rules asked for", "members-changed", "session expired");
  }

  /** A node restarts under its old name, without its votes and acknowledged entries. */
  @Test
  void invariantsHoldWhenDisksAreLost() {
    var reached = sweep(seeds(300), FIVE, "", FaultProfile.BAD_WITH_LOST_DISKS);
    System.out.println(reached);
    assertThat(reached)
        .containsKeys("disk lost", "blank disk lost", "members-changed", "voter-readmitted");
  }

  /** Until it is re-admitted, the new journal completes each commit quorum. */
  @Test
  void invariantsHoldWhenDisksAreLostThatEveryCommitNeeds() {
    var all = "quorum { kind = flexible, second = 3 }";
    assertThat(sweep(seeds(100), FIVE, all, FaultProfile.BAD_WITH_LOST_DISKS))
        .containsKeys("disk lost", "voter-readmitted");
  }

  /** n1 and either n2 or n3 are enough; without n1 it takes all the others but one. */
  @Test
  void invariantsHoldWhileWeightedVotersChange() {
    var weighted =
        """
        voters = [n1, n2, n3, n4]
        quorum { kind = weighted, weights { n1 = 3, n2 = 2, n3 = 2, n4 = 1, n5 = 1 } }
        """;
    assertThat(sweep(seeds(150), FIVE, weighted, FaultProfile.BAD_WITH_CHANGES))
        .containsKeys("members-changed", "truncated", "snapshot-installed", "MembersChanged");
  }

  /** Two commit: of five voters four elect, of three two. */
  @Test
  void invariantsHoldWhileVotersOfAFlexibleQuorumChange() {
    var flexible =
        """
        voters = [n1, n2, n3, n4, n5]
        quorum { kind = flexible, second = 2 }
        """;
    assertThat(sweep(seeds(150), FIVE, flexible, FaultProfile.BAD_WITH_CHANGES))
        .containsKeys("members-changed", "truncated", "read LEASE", "MembersChanged");
  }

  @Test
  void invariantsHoldWhileZonedVotersChange() {
    var zoned =
        """
        voters = [n1, n2, n3, n4, n5]
        quorum { kind = zones, zones { a = [n1, n2], b = [n3, n4], c = [n5] } }
        """;
    assertThat(sweep(seeds(100), FIVE, zoned, FaultProfile.BAD_WITH_CHANGES))
        .containsKeys("members-changed", "truncated", "refused");
  }
}
