package dev.troupe.consensus.replicatedlog;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.core.node.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.serialization.SerializationExtension;
import org.junit.jupiter.api.Test;

class HeartbeatRoundTest {
  private static final NodeId N1 = new NodeId("n1");
  private static final NodeId N2 = new NodeId("n2");
  private static final int MAX_BYTES = 28 * 1024;

  private final Set<String> late = new TreeSet<>();
  private final List<List<Letter>> sent = new ArrayList<>();

  private HeartbeatRound round(Set<NodeId> recipients, String... groups) {
    return new HeartbeatRound(
        new TreeSet<>(List.of(groups)), late, recipients, MAX_BYTES, (to, it) -> sent.add(it));
  }

  private static Letter heartbeat(String group) {
    return new Letter(group, N1, 1, new Letter.Append(0, 0, List.of(), 0, 0, 0));
  }

  /** Returns whether the round has taken the heartbeat. */
  private static boolean beat(HeartbeatRound round, String group) {
    boolean isTaken = round.offer(N2, heartbeat(group));
    round.done(group);
    return isTaken;
  }

  @Test
  void batchIsSentWhenTheLastMemberIsDone() {
    var round = round(Set.of(N2), "a", "b");
    beat(round, "a");
    assertThat(sent).isEmpty();
    beat(round, "b");
    round.close();
    assertThat(sent).containsExactly(List.of(heartbeat("a"), heartbeat("b")));
  }

  @Test
  void stuckMemberDelaysOnlyOneRound() {
    var first = round(Set.of(N2), "a", "stuck");
    beat(first, "a");
    first.close();
    beat(round(Set.of(N2), "a", "stuck"), "a");
    assertThat(sent).containsExactly(List.of(heartbeat("a")), List.of(heartbeat("a")));
  }

  @Test
  void lateMemberSendsItsOwnHeartbeatAndIsThenAwaitedAgain() {
    var first = round(Set.of(N2), "a", "slow");
    first.close();
    assertThat(beat(first, "slow")).isFalse();
    assertThat(late).containsExactly("a");
  }

  @Test
  void unresponsiveNodeGetsAnEmptyBatch() {
    assertThat(beat(round(Set.of(), "a"), "a")).isFalse();
    assertThat(sent).containsExactly(List.of());
  }

  @Test
  void batchesOfTheLargestHeartbeatsFitIntoAFrame() {
    long big = Long.MAX_VALUE;
    var marks = new TreeMap<NodeId, DiskMark>();
    var needed = new TreeMap<NodeId, Long>();
    for (int i = 0; i < 9; i++) {
      var node = new NodeId(Integer.toString(i).repeat(64));
      marks.put(node, new DiskMark(big, big, big, big));
      needed.put(node, big);
    }
    var append = new Letter.Append(big, big, List.of(), big, big, big);
    var context = new Letter.Context(big, marks, needed);
    var letter = new Letter("g".repeat(75), marks.firstKey(), big, append, big, 4, context);
    var round = round(Set.of(N2), "a");
    for (int i = 0; i < 100; i++) {
      round.offer(N2, letter);
    }
    round.close();

    assertThat(sent.stream().mapToInt(List::size).sum()).isEqualTo(100);
    var kit = ActorTestKit.create();
    try {
      var batch = new SharedHeartbeats.Heartbeats(letter.from(), sent.getFirst());
      assertThat(SerializationExtension.get(kit.system()).serialize(batch).get())
          .hasSizeBetween(MAX_BYTES / 2, MAX_BYTES);
    } finally {
      kit.shutdownTestKit();
    }
  }
}
