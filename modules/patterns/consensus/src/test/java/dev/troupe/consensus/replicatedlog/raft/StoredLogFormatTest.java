package dev.troupe.consensus.replicatedlog.raft;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.consensus.quorum.NamedRule;
import dev.troupe.consensus.quorum.QuorumRule;
import dev.troupe.consensus.replicatedlog.Entry;
import dev.troupe.consensus.replicatedlog.Entry.Blank;
import dev.troupe.consensus.replicatedlog.Entry.Command;
import dev.troupe.consensus.replicatedlog.Entry.NewMembers;
import dev.troupe.consensus.replicatedlog.Entry.NewSession;
import dev.troupe.consensus.replicatedlog.Event;
import dev.troupe.consensus.replicatedlog.Members;
import dev.troupe.consensus.replicatedlog.ReplicatedLogSettings;
import dev.troupe.consensus.replicatedlog.Rules;
import dev.troupe.consensus.replicatedlog.Snapshot;
import dev.troupe.consensus.replicatedlog.StateMachine;
import dev.troupe.consensus.replicatedlog.StoredLog;
import dev.troupe.consensus.replicatedlog.Words;
import dev.troupe.core.Bytes;
import dev.troupe.core.StoredForms;
import dev.troupe.core.node.NodeId;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Data of earlier versions is read with the same meaning. */
class StoredLogFormatTest {

  private static final NodeId N1 = new NodeId("node-1");
  private static final NodeId N2 = new NodeId("node-2");
  private static final Members JOINT =
      new Members(List.of(N1), List.of(N1, N2), List.of(new NodeId("node-3")));

  @ParameterizedTest
  @ValueSource(ints = {1, 2})
  void dataOfEarlierVersionsIsReadUnchanged(int version) {
    var entries =
        List.of(
            new Entry(8, 3, new Blank()),
            new Entry(9, 3, new NewSession()),
            new Entry(10, 3, new Command(9, 1, Bytes.of("write x 1"))),
            new Entry(11, 3, new NewMembers(JOINT)));
    var snapshot = new Snapshot(7, 2, Members.of(List.of(N1, N2)), image());
    List<Object> expected =
        List.of(
            new Event.TermStarted(3),
            new Event.VoteCast(4, N2),
            new Event.Appended(entries),
            new Event.Truncated(10),
            new Event.Compacted(7, 2),
            new Event.Installed(snapshot),
            StoredLog.BLANK,
            MemberFixture.image(4, Optional.of(N2), Optional.of(snapshot), entries));
    String file = "version-" + version + ".txt";
    assertThat(StoredForms.read(getClass(), file, expected)).isEqualTo(expected);
  }

  /** Journals have identities, and groups their rules in the log. */
  @Test
  void dataWithJournalIdentitiesIsReadUnchanged() {
    var weights = new TreeMap<>(Map.of(N1, 2, N2, 1));
    var rules =
        new Rules(
            Optional.of((NamedRule) QuorumRule.weighted(weights)),
            100,
            10,
            new TreeMap<>(Map.of("max-keys", 1L << 40)));
    var members =
        new Members(
            List.of(N1),
            List.of(N1, N2),
            List.of(new NodeId("node-3")),
            new TreeMap<>(Map.of(N1, 5L, N2, Long.MAX_VALUE)),
            Optional.of(rules),
            Optional.of((NamedRule) QuorumRule.flexible(2)));
    var entries = List.of(new Entry(1, 1, new NewMembers(members)));
    List<Object> expected =
        List.of(
            new Event.Identified(5),
            new Event.Adopted(Members.of(List.of(N1, N2))),
            new Event.Appended(entries),
            new Event.Installed(new Snapshot(7, 2, members, Bytes.of("image"))),
            new StoredLog.Image(
                1,
                Optional.of(N1),
                Optional.empty(),
                entries,
                5,
                Optional.empty(),
                Optional.empty()),
            new StoredLog.Image(
                1,
                Optional.empty(),
                Optional.empty(),
                List.of(),
                0,
                Optional.of(Members.of(List.of(N1))),
                Optional.empty()));
    assertThat(StoredForms.read(getClass(), "version-3.txt", expected)).isEqualTo(expected);
  }

  /** Sessions and a state machine of two words, in format 1. */
  private static Bytes image() {
    return hex(
        """
        01 00000001 0000000000000001 0000000000000000 00000001
        0000000000000001 0000000000000002 00000001 31
        6f6e650a74776f
        """);
  }

  private static Bytes hex(String digits) {
    return new Bytes(HexFormat.of().parseHex(digits.replaceAll("\\s", "")));
  }

  @Test
  void theImageOfASnapshotOfFormat1IsReadWithTheSameMeaning() {
    var stored = StoredForms.read(getClass(), "version-1.txt", List.of(StoredLog.BLANK));
    var words = new Words();
    var machine = new Machine(words, new ReplicatedLogSettings.Clients(10, 10));
    machine.restore(((Event.Installed) stored.get(5)).snapshot());
    assertThat(words.words()).containsExactly("one", "two");
    assertThat(machine.applied()).isEqualTo(7);
    assertThat(machine.peek(new Command(1, 1, Bytes.of("one"))))
        .isEqualTo(new Sessions.Done(2, Bytes.of("1")));
  }

  private static final ReplicatedLogSettings.Clients LIMITS =
      new ReplicatedLogSettings.Clients(3, 2);

  /** A log as the build before fingerprints wrote and applied it: entry 7 took another's number. */
  private static final List<Entry.Payload> LOG =
      List.of(
          new NewSession(),
          new NewSession(),
          new Command(1, 1, Bytes.of("a")),
          new Command(2, 1, Bytes.of("b")),
          new Command(1, 2, Bytes.of("c")),
          new Command(1, 3, Bytes.of("d")),
          new Command(1, 3, Bytes.of("another")),
          new Command(0, 7, Bytes.of("e")));

  /** That build's snapshot of the log, in format 1. */
  private static final Bytes ITS_IMAGE =
      hex(
          """
          01 00000002
          0000000000000002 0000000000000000 00000001
          0000000000000001 0000000000000004 00000001 32
          0000000000000001 0000000000000001 00000002
          0000000000000002 0000000000000005 00000001 33
          0000000000000003 0000000000000006 00000001 34
          610a620a630a640a65
          """);

  private static Machine machine(Words words, long applied) {
    var machine = new Machine(words, LIMITS);
    for (int i = 0; i < applied; i++) {
      machine.apply(new Entry(i + 1, 1, LOG.get(i)));
    }
    return machine;
  }

  /**
   * One member restores the snapshot and another replays the log. Both continue as that build did.
   */
  @Test
  void aLogInWhichASequenceWasUsedTwiceIsAppliedAsItWas() {
    var oldWords = new Words();
    var old = new Machine(oldWords, LIMITS);
    old.restore(new Snapshot(8, 1, JOINT, ITS_IMAGE));
    var newWords = new Words();
    var replayed = machine(newWords, 8);
    assertThat(newWords.words())
        .isEqualTo(oldWords.words())
        .containsExactly("a", "b", "c", "d", "e");
    long index = 9;
    for (Entry.Payload next :
        List.<Entry.Payload>of(
            new Command(2, 1, Bytes.of("taken")), // uses session 2, so that 1 ends first
            new NewSession(),
            new NewSession(),
            new Command(1, 4, Bytes.of("of a session that ended")),
            new Command(2, 2, Bytes.of("f")))) {
      var entry = new Entry(index++, 1, next);
      old.apply(entry);
      replayed.apply(entry);
    }
    assertThat(newWords.words()).isEqualTo(oldWords.words()).endsWith("e", "f");
  }

  @Test
  void replyWithoutAFingerprintMatchesAnyCommand() {
    var machine = new Machine(new Words(), LIMITS);
    machine.restore(new Snapshot(8, 1, JOINT, ITS_IMAGE));
    var another = new Command(1, 3, Bytes.of("another"));
    assertThat(machine.peek(another)).isEqualTo(new Sessions.Done(6, Bytes.of("4")));
    assertThat(machine(new Words(), 8).peek(another)).isEqualTo(new Sessions.Taken(6));
  }

  /** A state machine that gives and takes its state as a stream. */
  private static final class Counter implements StateMachine {
    private long count;

    @Override
    public byte[] apply(long index, byte[] command) {
      return Bytes.of(Long.toString(++count)).array();
    }

    @Override
    public byte[] query(byte[] query) {
      return Bytes.of(Long.toString(count)).array();
    }

    @Override
    public byte[] snapshot() {
      throw new AssertionError("it is written as a stream");
    }

    @Override
    public void restore(byte[] snapshot) {
      throw new AssertionError("it is read as a stream");
    }

    @Override
    public SnapshotWriter beginSnapshot() {
      long then = count;
      return to -> new DataOutputStream(to).writeLong(then);
    }

    @Override
    public void restore(InputStream snapshot) throws IOException {
      count = new DataInputStream(snapshot).readLong();
    }
  }

  @Test
  void snapshotIsStreamedWhileCommandsAreApplied() {
    var machine = new Machine(new Counter(), LIMITS);
    machine.apply(new Entry(1, 1, new Command(0, 1, Bytes.of("a"))));
    var begun = machine.image();
    machine.apply(new Entry(2, 1, new Command(0, 2, Bytes.of("b"))));
    var other = new Machine(new Counter(), LIMITS);
    other.restore(new Snapshot(1, 1, JOINT, begun.get()));
    assertThat(other.query(Bytes.NONE)).isEqualTo(Bytes.of("1"));
    assertThat(machine.query(Bytes.NONE)).isEqualTo(Bytes.of("2"));
  }

  @Test
  void fingerprintsAreInTheImage() {
    var machine = machine(new Words(), 8);
    var other = new Machine(new Words(), LIMITS);
    other.restore(new Snapshot(8, 1, JOINT, machine.image().get()));
    assertThat(other.peek(new Command(1, 3, Bytes.of("another")))).isEqualTo(new Sessions.Taken(6));
    assertThat(other.peek(new Command(1, 3, Bytes.of("d"))))
        .isEqualTo(new Sessions.Done(6, Bytes.of("4")));
  }
}
