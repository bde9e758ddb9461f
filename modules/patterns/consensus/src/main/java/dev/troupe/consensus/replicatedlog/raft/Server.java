package dev.troupe.consensus.replicatedlog.raft;

import dev.troupe.consensus.quorum.Quorum;
import dev.troupe.consensus.replicatedlog.Effect;
import dev.troupe.consensus.replicatedlog.Effect.Answer;
import dev.troupe.consensus.replicatedlog.Effect.Report;
import dev.troupe.consensus.replicatedlog.Effect.Send;
import dev.troupe.consensus.replicatedlog.Effect.Tell;
import dev.troupe.consensus.replicatedlog.Entry;
import dev.troupe.consensus.replicatedlog.Event;
import dev.troupe.consensus.replicatedlog.FeatureLevel;
import dev.troupe.consensus.replicatedlog.Incarnation;
import dev.troupe.consensus.replicatedlog.Letter;
import dev.troupe.consensus.replicatedlog.Members;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Leadership;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Missing;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Read;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Refused;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Reply;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Request;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Value;
import dev.troupe.consensus.replicatedlog.ReplicatedLogSettings;
import dev.troupe.consensus.replicatedlog.Snapshot;
import dev.troupe.consensus.replicatedlog.StateMachine;
import dev.troupe.consensus.replicatedlog.StoredLog;
import dev.troupe.core.Bytes;
import dev.troupe.core.node.NodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.random.RandomGenerator;
import org.apache.pekko.actor.typed.ActorRef;
import org.apiguardian.api.API;

/**
 * The state that a member has in every role (Raft figure 2). Each change to its persistent part
 * also produces an event for the disk.
 */
@API(status = API.Status.INTERNAL)
public final class Server {

  public final String group;
  final NodeId self;
  final ReplicatedLogSettings settings;
  final RandomGenerator random;
  final Log log;
  final Disk disk;
  public final Machine machine;
  final GroupTime time;
  public final JournalIdentity journal;
  public final Provenance provenance;
  public final TokenFloor tokenFloor = new TokenFloor(this);
  final CarriedRequests carried = new CarriedRequests();
  final Snapshots snapshots;
  private final Bootstrap bootstrap;

  /** See {@code AwaitedTopics}. */
  List<String> awaitedTopics = List.of();

  private Incarnation incarnation;
  private long term;
  private Optional<NodeId> votedFor;
  private long commit;

  /** Until this time a leader's lease may rely on this member, so it grants no vote. */
  private long boundUntil;

  private long leaderGrace;

  /** See {@link #awaitFirstLeader}. */
  private long firstLeaderDueAt = Long.MIN_VALUE;

  /** See {@link #timeAnnounced}. */
  private long announcedTime;

  /** The configuration for which the next two quorums were computed. */
  private Members counted;

  private Quorum committing;
  private Quorum electing;
  private SortedMap<NodeId, Long> needed = new TreeMap<>();
  private List<Effect> effects = new ArrayList<>();

  Server(
      String group,
      NodeId self,
      ReplicatedLogSettings settings,
      StateMachine user,
      StoredLog.Image stored,
      RandomGenerator random) {
    this.group = group;
    this.incarnation = new Incarnation(group, 0);
    this.self = self;
    this.settings = settings;
    this.random = random;
    this.machine = new Machine(user, settings.clients());
    this.time = new GroupTime(settings.timing());
    this.term = stored.term();
    this.votedFor = stored.votedFor();
    stored.snapshot().ifPresent(machine::restore);
    this.log =
        stored
            .snapshot()
            .map(taken -> new Log(taken.index(), taken.term(), taken.members()))
            .orElseGet(() -> new Log(0, 0, stored.founders().orElse(settings.founders())));
    this.commit = log.base();
    log.append(stored.entries());
    this.disk = new Disk(log.lastIndex());
    this.snapshots = new Snapshots(this, stored.snapshot());
    this.provenance = new Provenance(this, stored);
    this.journal = new JournalIdentity(this, stored);
    followMembers();
    this.bootstrap = new Bootstrap(this);
  }

  /** Sets the incarnation that the log belongs to, before this member handles any message. */
  public void belongTo(Incarnation actual) {
    incarnation = actual;
    if (term < actual.firstTerm()) {
      startTerm(actual.firstTerm());
    }
  }

  /** Sets the grace of {@link LeaderTimeout}, before this member handles any message. */
  public void allowLeader(Duration grace) {
    leaderGrace = grace.toNanos();
  }

  // Queries

  Incarnation incarnation() {
    return incarnation;
  }

  /** The identity of this member's journal. */
  long identity() {
    return journal.value();
  }

  /** The level that this member reports. A setting cannot take back what the group already has. */
  int supportedLevel() {
    return Math.clamp(members().featureLevel(), settings.maxFeatureLevel(), FeatureLevel.NEWEST);
  }

  public Bootstrap bootstrap() {
    return bootstrap;
  }

  /** Whether this member has no entry and no snapshot. */
  public boolean isBlank() {
    return log.lastIndex() == 0;
  }

  /** See {@link Seed}. */
  boolean awaitsSeed() {
    return term >= Seed.FIRST_TERM && !machine.isSeeded();
  }

  public long term() {
    return term;
  }

  Optional<NodeId> votedFor() {
    return votedFor;
  }

  /** The newest durable snapshot. */
  Optional<Snapshot> snapshot() {
    return snapshots.durable();
  }

  long commit() {
    return commit;
  }

  public Members members() {
    return log.members();
  }

  /** The quorum that commits entries and confirms the leader. */
  Quorum committing() {
    return committing;
  }

  /** The quorum that elects a leader. */
  Quorum electing() {
    return electing;
  }

  /** Whether this member's vote counts in the newest configuration of its log. */
  boolean isVoter() {
    return members().isVoter(self, identity());
  }

  /**
   * Whether this member may stand for election. A removed voter may until its removal is committed,
   * because it can be the only member whose log is up to date (thesis §4.2.2). Its own vote does
   * not count then.
   */
  boolean mayCampaign() {
    return isVoter() || log.membersAt(commit).isVoter(self, identity());
  }

  boolean isBoundAt(long now) {
    return now < boundUntil;
  }

  void bindUntil(long time) {
    boundUntil = Math.max(boundUntil, time);
  }

  /** Returns a new random election timeout (Raft §5.2). */
  long timeout() {
    var timing = settings.timing();
    return random.nextLong(timing.shortest().toNanos(), timing.longest().toNanos());
  }

  /** Returns by how much an elected leader may exceed the election timeout. */
  long leaderGrace() {
    return machine.user.needsFastFailover() ? 0 : leaderGrace;
  }

  /**
   * Returns what the leader of an idle group adds to the heartbeat interval: 150 ms with {@code
   * troupe.conf}. The lease is still renewed one ordinary interval before it expires. The
   * heartbeats therefore also reach a follower in time that has no {@code leader-timeout}.
   */
  long idleDelay() {
    long heartbeat = settings.timing().heartbeat().toNanos();
    long withinLease = settings.timing().lease().toNanos() - 2 * heartbeat;
    long max = Math.min(3 * heartbeat / 2, leaderGrace() / 4);
    return machine.user.allowsIdleHeartbeats() ? Math.clamp(withinLease, 0, max) : 0;
  }

  /** Returns the most that a new group adds to a vote's timeout, as its JVMs may be cold. */
  long firstVoteGrace() {
    return isBlank() ? 4 * leaderGrace : 0;
  }

  /**
   * Gives the candidate of this member's vote more time if the group is new.
   *
   * @return the time to add to the election timeout; random, or slow voters would always tie
   */
  long awaitFirstLeader(long now) {
    long grace = firstVoteGrace();
    if (grace == 0) {
      return 0;
    }
    firstLeaderDueAt = now + settings.timing().shortest().toNanos() + grace / 2;
    return random.nextLong(grace / 2, grace);
  }

  boolean awaitsFirstLeaderAt(long now) {
    return isBlank() && now < firstLeaderDueAt;
  }

  /** The initial voters that this member is waiting for, and itself while it has lost its vote. */
  List<Missing> missing() {
    var missing = new ArrayList<>(bootstrap.missing());
    missing.addAll(tokenFloor.missing());
    if (journal.hasLostVote()) {
      missing.add(Missing.otherJournal(self));
    }
    return missing;
  }

  // Effects

  List<Effect> takeEffects() {
    var taken = effects;
    effects = new ArrayList<>();
    return taken;
  }

  Letter letter(Letter.Message message) {
    return new Letter(incarnation.id(), self, term, message, identity(), supportedLevel());
  }

  /** Sends a message that does not depend on durable state. */
  void send(NodeId to, Letter.Message message) {
    effects.add(new Send(to, letter(message)));
  }

  /** Sends a message once all events so far are on disk. */
  void sendWhenStored(NodeId to, Letter.Message message) {
    effects.addAll(disk.whenStored(new Send(to, letter(message))));
  }

  /** Submits an event that does not change the log. */
  void persist(Event event) {
    effects.add(disk.persist(event));
  }

  void stored(long upTo) {
    provenance.stored(upTo);
    effects.addAll(disk.stored(upTo));
  }

  void answer(ActorRef<Reply> to, Reply reply) {
    answer(new Answer(to, reply));
  }

  void answer(Answer answer) {
    effects.add(answer);
  }

  /** Rejects a request that may succeed later. */
  void refuse(Request request, String reason) {
    answer(request.replyTo(), new Refused(request.id(), reason));
  }

  /** Serves a read from the applied state. A query that throws fails only for its own client. */
  void answer(Read read) {
    if (read.query().equals(LogAccess.BARRIER)) {
      answer(read.replyTo(), new Value(read.id(), machine.applied(), Bytes.NONE));
      return;
    }
    if (machine.takesOver(read, members().featureLevel())) {
      return;
    }
    Reply reply;
    try {
      reply = new Value(read.id(), machine.applied(), machine.query(read.query()));
    } catch (RuntimeException e) {
      reply = new Refused(read.id(), "the state machine cannot answer: " + e.getMessage(), true);
    }
    answer(read.replyTo(), reply);
  }

  void tell(Leadership leadership) {
    effects.add(new Tell(leadership));
  }

  void report(String what, Object... details) {
    effects.add(new Report(what, details));
  }

  void warn(String message) {
    effects.add(new Effect.Warn(message));
  }

  // Term and vote

  /** Persists a newer term, before any vote or acknowledgement in it (Raft §5.1). */
  void startTerm(long newer) {
    if (newer <= term) {
      throw new IllegalStateException("term %d cannot follow %d".formatted(newer, term));
    }
    term = newer;
    votedFor = Optional.empty();
    effects.add(disk.persist(new Event.TermStarted(newer)));
  }

  void vote(long inTerm, NodeId candidate) {
    if (inTerm < term || inTerm == term && votedFor.isPresent()) {
      throw new IllegalStateException(
          "a second vote in term %d, after %s".formatted(inTerm, votedFor));
    }
    term = inTerm;
    votedFor = Optional.of(candidate);
    effects.add(disk.persist(new Event.VoteCast(inTerm, candidate)));
  }

  // Group time

  /**
   * Records the group time in the latest message of a leader. Only builds that predate feature
   * levels send one, and their followers continue from it when they are elected. If this member
   * continued from its log instead, time would jump when one of them is elected after it.
   */
  void timeAnnounced(long millis) {
    announcedTime = millis;
  }

  /** Starts the clock of a new leader at the last timestamp in its log. */
  void startTime(long now) {
    time.lead(Math.max(Math.max(machine.millis(), log.millis()), announcedTime), now);
    announcedTime = 0;
  }

  // The log

  /** Sets the initial configuration. The first leader writes it to the log. */
  void found(Members founders) {
    log.found(founders);
    followMembers();
  }

  /**
   * Appends in memory. {@link #submitEntries} later submits all new entries to the disk as one
   * batch.
   */
  void append(Entry entry) {
    log.append(entry);
    if (entry.payload() instanceof Entry.NewMembers) {
      followMembers();
    }
  }

  /** Appends a leader's new entry, with a timestamp if the state machine needs the group time. */
  Entry append(Entry.Payload payload, long now) {
    long millis = machine.user.needsTime() ? time.stamp(now) : 0;
    var entry = new Entry(log.lastIndex() + 1, term, payload, millis);
    append(entry);
    return entry;
  }

  /** Submits the entries appended since the last call to the disk. */
  void submitEntries() {
    long from = Math.max(disk.submitted(), log.base()) + 1;
    if (from <= log.lastIndex()) {
      var entries = log.from(from, Integer.MAX_VALUE, Long.MAX_VALUE);
      effects.add(disk.persist(new Event.Appended(entries), log.lastIndex()));
    }
  }

  /** The newest configuration takes effect at once, whether committed or not (thesis §4.1). */
  private void followMembers() {
    if (!isBlank()) {
      journal.checkVote(members());
    }
    if (members().equals(counted)) {
      return;
    }
    counted = members();
    committing = members().committing(settings.quorum());
    electing = members().electing(settings.quorum());
  }

  /** Stops this member if the leader has another entry at an index that is committed here. */
  void requireUncommitted(long index) {
    if (index <= commit) {
      throw new IllegalStateException(
          "entry %d of group %s is committed and cannot be replaced, but the leader of term %d has another. The group has lost committed entries, through a restored backup or a forced new cluster. Save this node's data, then restart it with an empty disk to follow the leader."
              .formatted(index, group, term));
    }
  }

  void truncate(long from) {
    requireUncommitted(from);
    log.truncate(from);
    followMembers();
    if (from <= disk.submitted()) {
      effects.add(disk.persist(new Event.Truncated(from), from - 1));
    }
    report("truncated", "from", from, "generation", term);
  }

  /** Advances the commit index, applies the new entries, and returns the topics they touched. */
  List<String> commitUpTo(long index, BiConsumer<Entry, Machine.Outcome> onApplied) {
    if (index > log.lastIndex()) {
      throw new IllegalStateException(
          "index %d cannot be committed, because the log ends at %d"
              .formatted(index, log.lastIndex()));
    }
    while (commit < index) {
      commit++;
      Entry entry = log.get(commit);
      provenance.committed(entry);
      onApplied.accept(entry, machine.apply(entry));
    }
    if (log.term(commit) == term) {
      tokenFloor.trust();
    }
    time.notBefore(machine.millis());
    if (snapshots.isDue() && !machine.seed.isIncomplete()) {
      submitEntries(); // the entries that the snapshot covers must reach the disk first
      effects.addAll(snapshots.take());
    }
    return machine.user.takeTouchedTopics();
  }

  // Snapshots

  /** The first index that each member may lack, as the latest leader knew it. Never modified. */
  public SortedMap<NodeId, Long> needed() {
    return needed;
  }

  void needed(SortedMap<NodeId, Long> indexes) {
    needed = indexes;
  }

  /** Requests compacted entries from the disk, for a follower. */
  void load(NodeId follower, long from) {
    effects.add(new Effect.Load(follower, from, log.base()));
  }

  /** Compacts the log, now that the snapshot at this index is durable. */
  void snapshotSaved(long index) {
    if (snapshots.saved(index)) {
      report("log-compacted", "index", index, "base", log.base());
    }
  }

  /** Replaces this member's state by the leader's snapshot. */
  void install(Snapshot other) {
    submitEntries(); // entries that stay after the snapshot must be on disk too
    if (!log.has(other.index(), other.term())) {
      disk.differsAfter(commit);
    }
    log.install(other);
    machine.restore(other);
    announcedTime = 0;
    commit = other.index();
    followMembers();
    snapshots.installed(other);
    effects.add(disk.persist(new Event.Installed(other), log.lastIndex()));
    report("snapshot-installed", "index", other.index(), "generation", other.term());
  }
}
