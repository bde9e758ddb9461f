package dev.troupe.consensus.replicatedlog.raft;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.consensus.replicatedlog.Effect;
import dev.troupe.consensus.replicatedlog.Entry;
import dev.troupe.consensus.replicatedlog.Event;
import dev.troupe.consensus.replicatedlog.FeatureLevel;
import dev.troupe.consensus.replicatedlog.Letter;
import dev.troupe.consensus.replicatedlog.Letter.Append;
import dev.troupe.consensus.replicatedlog.Letter.AppendAnswer;
import dev.troupe.consensus.replicatedlog.Letter.Message;
import dev.troupe.consensus.replicatedlog.Letter.PreVoteAnswer;
import dev.troupe.consensus.replicatedlog.Letter.Vote;
import dev.troupe.consensus.replicatedlog.Members;
import dev.troupe.consensus.replicatedlog.ReplicatedLog;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Propose;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Reply;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Request;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Role;
import dev.troupe.consensus.replicatedlog.ReplicatedLogSettings;
import dev.troupe.consensus.replicatedlog.Rules;
import dev.troupe.consensus.replicatedlog.Settings;
import dev.troupe.consensus.replicatedlog.Snapshot;
import dev.troupe.consensus.replicatedlog.StoredLog;
import dev.troupe.consensus.replicatedlog.Taken;
import dev.troupe.consensus.replicatedlog.Words;
import dev.troupe.core.Bytes;
import dev.troupe.core.node.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;

/** One member's protocol state. The test delivers its messages and completes its disk writes. */
public final class MemberFixture {

  static final long MS = 1_000_000;

  private record Written(long number, Event event) {}

  private record Sent(NodeId to, Letter letter) {}

  final ReplicatedLogSettings settings;
  final NodeId self;
  long now = 1_000 * MS;
  StoredLog disk;
  public ReplicatedLogState protocol;
  Words words;
  final List<Reply> answers = new ArrayList<>();
  final List<String> reports = new ArrayList<>();
  final List<ReplicatedLog.Leadership> news = new ArrayList<>();
  final List<String> warnings = new ArrayList<>();
  final List<Snapshot> taken = new ArrayList<>();
  private final List<Written> unstored = new ArrayList<>();
  private final List<Sent> sent = new ArrayList<>();

  /** Member n1 of n1, n2 and n3, unless the settings say otherwise. */
  public MemberFixture(String overrides) {
    this("n1", overrides, StoredLog.BLANK);
  }

  MemberFixture(String self, String overrides, StoredLog.Image stored) {
    this(self, Settings.small(overrides), stored);
  }

  MemberFixture(String self, ReplicatedLogSettings settings, StoredLog.Image stored) {
    this.self = new NodeId(self);
    this.settings = settings;
    start(stored.isBlank() && stored.identity() == 0 ? founded(stored) : stored);
  }

  /** A member of a bootstrapped group that has no entries yet. */
  private StoredLog.Image founded(StoredLog.Image stored) {
    var founders = settings.founders().ruledBy(Rules.of(settings));
    return new StoredLog.Image(
        stored.term(),
        stored.votedFor(),
        stored.snapshot(),
        stored.entries(),
        0,
        Optional.of(founders),
        Optional.empty());
  }

  /** The voters and learners, without journal identities and rules. */
  Members members() {
    return who(protocol.server().members());
  }

  static Members who(Members members) {
    return new Members(members.voters(), members.outgoing(), members.learners());
  }

  private void start(StoredLog.Image stored) {
    disk = StoredLog.of(stored);
    words = new Words();
    protocol =
        new ReplicatedLogState("test", self, settings, words, stored, now, new SplittableRandom(7));
    unstored.clear();
    sent.clear();
  }

  /** Simulates a power failure, which loses the pending writes. */
  MemberFixture restart() {
    start(disk.image());
    return this;
  }

  MemberFixture at(long millis) {
    now = millis * MS;
    return this;
  }

  MemberFixture wakeup() {
    protocol.wakeup(now);
    return settle();
  }

  MemberFixture hear(String from, long term, Message message) {
    return hear(from, 0, term, message);
  }

  /**
   * @param identity of the sender's journal
   */
  MemberFixture hear(String from, long identity, long term, Message message) {
    protocol.receive(
        new Letter("test", new NodeId(from), term, message, identity, FeatureLevel.INITIAL), now);
    return settle();
  }

  MemberFixture request(Request request) {
    protocol.request(request, now);
    return settle();
  }

  MemberFixture flush() {
    protocol.flush(now);
    return settle();
  }

  MemberFixture store() {
    for (Written next : unstored) {
      disk.apply(next.event());
    }
    long upTo = unstored.isEmpty() ? 0 : unstored.getLast().number();
    unstored.clear();
    protocol.stored(upTo, now);
    return settle();
  }

  private MemberFixture settle() {
    for (Effect effect : protocol.takeEffects()) {
      switch (effect) {
        case Effect.Persist(long number, Event event) -> unstored.add(new Written(number, event));
        case Effect.Send(NodeId to, Letter letter) -> sent.add(new Sent(to, letter));
        case Effect.Answer(var to, Reply reply) -> answers.add(reply);
        case Effect.Report(String what, Object[] details) -> reports.add(what);
        case Effect.Load load -> throw new AssertionError("no log is retained: " + load);
        case Effect.Keep(Taken snapshot) -> {
          taken.add(snapshot.whole());
          disk.keep(snapshot.whole());
        }
        case Effect.Warn(String message) -> warnings.add(message);
        case Effect.Tell(var leadership) -> news.add(leadership);
      }
    }
    return this;
  }

  /** Returns the messages sent to this node since the last call. */
  List<Message> sentTo(String node) {
    var messages = new ArrayList<Message>();
    sent.removeIf(one -> one.to().name().equals(node) && messages.add(one.letter().message()));
    return messages;
  }

  <M extends Message> List<M> sentTo(String node, Class<M> type) {
    return sentTo(node).stream().filter(type::isInstance).map(type::cast).toList();
  }

  Role role() {
    return protocol.role().name();
  }

  long commit() {
    return protocol.server().commit();
  }

  long term() {
    return protocol.server().term();
  }

  /** It is elected in the next term, by n2; its first entry is on its own disk. */
  public MemberFixture lead() {
    now = Math.max(now, protocol.wakeAt());
    wakeup();
    hear("n2", term(), new PreVoteAnswer(term() + 1, true));
    store();
    hear("n2", term(), new Vote(true));
    assertThat(role()).isEqualTo(Role.LEADER);
    return flush().store();
  }

  /** The node acknowledges the log up to this index. */
  MemberFixture accept(String from, long match) {
    return hear(from, term(), new AppendAnswer(true, match, match, 0, now, Append.NEVER));
  }

  public static Entry entry(long index, long term) {
    return new Entry(index, term, new Entry.Command(0, 1, Bytes.of("e" + index + "." + term)));
  }

  static Append append(long previous, long previousTerm, long commit, Entry... entries) {
    return new Append(previous, previousTerm, List.of(entries), commit, 1, Append.NEVER);
  }

  static Propose command(long id) {
    return new Propose(Propose.NO_SESSION, id, Bytes.of("c" + id), null);
  }

  /** Its first entry is committed. */
  static MemberFixture established(String overrides) {
    var leader = new MemberFixture(overrides).lead().accept("n2", 1);
    assertThat(leader.commit()).isEqualTo(1);
    leader.sentTo("n2");
    leader.sentTo("n3");
    return leader;
  }

  static void change(MemberFixture leader, List<String> voters, List<String> learners) {
    leader.request(
        new ReplicatedLog.ChangeMembers(
            9,
            voters.stream().map(NodeId::new).toList(),
            learners.stream().map(NodeId::new).toList(),
            null));
  }

  /** Returns the stored state of a journal that predates identities. */
  static StoredLog.Image image(
      long term, Optional<NodeId> vote, Optional<Snapshot> snapshot, List<Entry> entries) {
    return new StoredLog.Image(
        term, vote, snapshot, entries, 0, Optional.empty(), Optional.empty());
  }
}
