package dev.troupe.consensus.replicatedlog.raft;

import static dev.troupe.consensus.replicatedlog.raft.MemberFixture.established;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.consensus.replicatedlog.Entry;
import dev.troupe.consensus.replicatedlog.FeatureLevel;
import dev.troupe.consensus.replicatedlog.Members;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Applied;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.OpenSession;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Propose;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Refused;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.SessionOpened;
import dev.troupe.consensus.replicatedlog.Rules;
import dev.troupe.consensus.replicatedlog.Settings;
import dev.troupe.consensus.replicatedlog.SizeLimits;
import dev.troupe.consensus.replicatedlog.Snapshot;
import dev.troupe.consensus.replicatedlog.StateMachine;
import dev.troupe.core.Bytes;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** A command's place in its session belongs to that command. */
class SessionsTest {

  private static Propose first(long session, String command) {
    return new Propose(session, 1, Bytes.of(command), null);
  }

  private static Machine machine(int featureLevel, long maxBytes) {
    var machine = new Machine(new Echo(), Settings.small("").clients());
    machine.apply(new Entry(1, 1, new Entry.NewMembers(members(featureLevel, maxBytes))));
    machine.apply(new Entry(2, 1, new Entry.NewSession()));
    return machine;
  }

  private static Members members(int featureLevel, long maxBytes) {
    var limits = new TreeMap<>(Map.of(SizeLimits.MAX_SESSION_BYTES, maxBytes));
    return Settings.small("")
        .founders()
        .ruledBy(new Rules(Optional.empty(), 8, 8, limits, featureLevel));
  }

  /** Replies with the command. */
  private static final class Echo implements StateMachine {
    @Override
    public byte[] apply(long index, byte[] command) {
      return command;
    }

    @Override
    public byte[] query(byte[] query) {
      return query;
    }

    @Override
    public byte[] snapshot() {
      return new byte[0];
    }

    @Override
    public void restore(byte[] snapshot) {
      // It has no state.
    }
  }

  private static Machine.Outcome apply(Machine machine, long sequence, int bytes) {
    var command = new Entry.Command(2, sequence, new Bytes(new byte[bytes]));
    return machine.apply(new Entry(machine.applied() + 1, 1, command));
  }

  @Test
  void oldestRepliesAreEvictedAtTheByteLimitAndNotAppliedAgain() {
    var machine = machine(FeatureLevel.LEVEL_1, 20_000);
    for (int sequence = 2; sequence <= 7; sequence++) {
      apply(machine, sequence, 4_000);
    }
    var image = machine.image().get();
    assertThat(image.length()).isLessThan(10_000);
    var restored = new Machine(new Echo(), Settings.small("").clients());
    restored.restore(
        new Snapshot(machine.applied(), 1, members(FeatureLevel.LEVEL_1, 20_000), image));
    for (Machine member : List.of(machine, restored)) {
      assertThat(apply(member, 5, 4_000)).isEqualTo(new Sessions.Expired());
      assertThat(apply(member, 6, 4_000))
          .isEqualTo(new Sessions.Done(7, new Bytes(new byte[4_000])));
      assertThat(apply(member, 1, 4_000))
          .as("a late command, whose fate must not depend on the size of other replies")
          .isInstanceOf(Sessions.Done.class);
    }
    assertThat(restored.image().get()).isEqualTo(machine.image().get());
  }

  @Test
  void recordsOfSmallRepliesCountTowardsTheByteLimitFromLevelOne() {
    for (int level : List.of(FeatureLevel.INITIAL, FeatureLevel.LEVEL_1)) {
      var machine = machine(level, 1_024);
      for (int sequence = 1; sequence <= 3; sequence++) {
        apply(machine, sequence, 1);
      }
      assertThat(apply(machine, 2, 1)).isInstanceOf(Sessions.Done.class);
      assertThat(apply(machine, 1, 1))
          .isInstanceOf(
              level == FeatureLevel.INITIAL ? Sessions.Done.class : Sessions.Expired.class);
    }
  }

  @Test
  void anotherCommandUnderAUsedSequenceIsRefusedAndNotAnsweredAsTheFirst() {
    var leader = established("").request(new OpenSession(1, null)).flush().store();
    leader.accept("n2", 2);
    long session = ((SessionOpened) leader.answers.removeFirst()).session();
    leader.request(first(session, "a")).request(first(session, "b"));
    leader.flush().store().accept("n2", 4).request(first(session, "b"));
    assertThat(leader.answers.removeFirst()).isEqualTo(new Applied(1, 3, Bytes.of("1")));
    assertThat(leader.answers)
        .as("one met the first in the log, the other came after it")
        .hasSize(2)
        .allMatch(answer -> answer instanceof Refused refused && refused.lasting());
    assertThat(leader.words.words()).containsExactly("a");
  }
}
