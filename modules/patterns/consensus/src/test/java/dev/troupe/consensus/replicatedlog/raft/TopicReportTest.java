package dev.troupe.consensus.replicatedlog.raft;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.consensus.replicatedlog.FeatureLevel;
import dev.troupe.consensus.replicatedlog.Letter;
import dev.troupe.consensus.replicatedlog.Letter.Awaiting;
import dev.troupe.core.node.NodeId;
import java.util.List;
import org.junit.jupiter.api.Test;

class TopicReportTest {
  private final MemberFixture follower = new MemberFixture("");

  /** Returns the reports that a leader gets for its first heartbeat. */
  private List<Awaiting> reportsTo(String leader, long term, int level) {
    var heartbeat = MemberFixture.append(0, 0, 0);
    follower.protocol.receive(
        new Letter("test", new NodeId(leader), term, heartbeat, 0, level), follower.now);
    return follower.store().sentTo(leader, Awaiting.class);
  }

  @Test
  void followerReportsItsTopicsToEachLeaderThatKnowsTheMessage() {
    follower.protocol.awaitTopics(List.of("a"));
    assertThat(reportsTo("n2", 1, FeatureLevel.LEVEL_4))
        .containsExactly(new Awaiting(List.of("a")));
    assertThat(reportsTo("n3", 2, FeatureLevel.LEVEL_3)).isEmpty();
    assertThat(reportsTo("n2", 3, FeatureLevel.LEVEL_4)).hasSize(1);
  }
}
