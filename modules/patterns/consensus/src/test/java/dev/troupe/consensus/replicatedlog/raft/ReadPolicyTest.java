package dev.troupe.consensus.replicatedlog.raft;

import static dev.troupe.consensus.replicatedlog.raft.MemberFixture.MS;
import static dev.troupe.consensus.replicatedlog.raft.MemberFixture.append;
import static dev.troupe.consensus.replicatedlog.raft.MemberFixture.established;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.consensus.replicatedlog.Letter.AskReadIndex;
import dev.troupe.consensus.replicatedlog.Letter.ReadIndex;
import dev.troupe.consensus.replicatedlog.ReadPolicy;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Read;
import dev.troupe.core.Bytes;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * A read uses exactly the mechanism of its policy. A weaker one could be stale, and a stronger one
 * would waste a round trip.
 */
class ReadPolicyTest {

  private static final ReadPolicy BOUNDED = ReadPolicy.bounded(Duration.ofSeconds(9));
  private static final List<ReadPolicy> ALL =
      List.of(ReadPolicy.LOCAL, BOUNDED, ReadPolicy.LEASE, ReadPolicy.LINEARIZABLE);

  /** Those that are answered at once. */
  private static List<ReadPolicy> answeredAtOnce(MemberFixture member) {
    return ALL.stream()
        .filter(
            policy -> {
              member.answers.clear();
              member.request(new Read(4, policy, Bytes.NONE, null));
              return !member.answers.isEmpty();
            })
        .toList();
  }

  @Test
  void leaderWithALeaseConfirmsOnlyLinearizableReads() {
    assertThat(answeredAtOnce(established("")))
        .containsExactly(ReadPolicy.LOCAL, BOUNDED, ReadPolicy.LEASE);
  }

  @Test
  void leaderWithoutALeaseConfirmsAllButLocalReads() {
    var leader = established("");
    leader.now += 150 * MS;
    assertThat(answeredAtOnce(leader)).containsExactly(ReadPolicy.LOCAL);
  }

  /** A lease is as good as the leader's clock, and a linearizable read rests on none. */
  @Test
  void aFollowerLetsTheLeaderUseItsLeaseForReadsByLeaseAlone() {
    var follower = new MemberFixture("").hear("n2", 1, append(0, 0, 0));
    assertThat(answeredAtOnce(follower))
        .as("or refused")
        .containsExactly(ReadPolicy.LOCAL, BOUNDED);
    assertThat(follower.sentTo("n2", AskReadIndex.class).stream().map(AskReadIndex::lease))
        .containsExactly(true, false);
  }

  @Test
  void aLeaderAnswersAFollowerByItsLeaseOnlyWhereItMay() {
    var leader = established("");
    leader.hear("n3", 1, new AskReadIndex(1, false)).hear("n3", 1, new AskReadIndex(2, true));
    assertThat(leader.sentTo("n3", ReadIndex.class)).containsExactly(new ReadIndex(2, 1));
    leader.flush();
    leader.now += MS;
    leader.accept("n2", 1);
    assertThat(leader.sentTo("n3", ReadIndex.class)).containsExactly(new ReadIndex(1, 1));
  }
}
