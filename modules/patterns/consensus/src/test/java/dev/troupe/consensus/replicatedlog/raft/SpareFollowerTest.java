package dev.troupe.consensus.replicatedlog.raft;

import static dev.troupe.consensus.replicatedlog.raft.MemberFixture.command;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.consensus.replicatedlog.Letter.Append;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A busy leader of three needs one follower at once, and the other soon. */
class SpareFollowerTest {

  private final MemberFixture leader =
      new MemberFixture("batch-entries = 100, batch-bytes = 10000, pipeline-bytes = 10000");

  @BeforeEach
  void lead() {
    leader.words.spareLag = Duration.ofMillis(10);
    leader.lead().wakeup().accept("n2", 1).accept("n3", 1);
    leader.sentTo("n2");
    leader.sentTo("n3");
  }

  private MemberFixture write(long index) {
    return leader.request(command(index)).flush().store();
  }

  /** The number of entries in each message. */
  private List<Integer> batches(String node) {
    return leader.sentTo(node, Append.class).stream().map(it -> it.entries().size()).toList();
  }

  private void waitForTheLag() {
    leader.now += 10 * MemberFixture.MS;
    assertThat(leader.protocol.wakeAt()).isEqualTo(leader.now);
    assertThat(leader.wakeup().protocol.wakeAt()).isGreaterThan(leader.now);
  }

  @Test
  void spareFollowerReceivesEntriesInOneBatch() {
    for (int index = 2; index <= 4; index++) {
      assertThat(write(index).accept("n3", index).commit()).isEqualTo(index);
    }
    waitForTheLag();
    assertThat(batches("n3")).containsExactly(1, 1, 1);
    assertThat(batches("n2")).containsExactly(3);
  }

  @Test
  void spareFollowerReplacesOneThatStalls() {
    write(2);
    waitForTheLag();
    assertThat(leader.accept("n2", 2).commit()).isEqualTo(2);
    write(3);
    assertThat(batches("n2")).containsExactly(1, 1);
  }

  @Test
  void lagOfASpareFollowerIsBounded() {
    for (int index = 2; index <= 40; index++) {
      write(index).accept("n3", index);
    }
    assertThat(batches("n2")).containsExactly(33);
  }
}
