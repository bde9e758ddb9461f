package dev.troupe.consensus.replicatedlog.raft;

import dev.troupe.consensus.replicatedlog.Effect;
import dev.troupe.consensus.replicatedlog.Entry;
import dev.troupe.consensus.replicatedlog.FeatureLevel;
import dev.troupe.consensus.replicatedlog.Internal;
import dev.troupe.consensus.replicatedlog.Letter;
import dev.troupe.consensus.replicatedlog.Letter.Append;
import dev.troupe.consensus.replicatedlog.Letter.AppendAnswer;
import dev.troupe.consensus.replicatedlog.Letter.AskFounder;
import dev.troupe.consensus.replicatedlog.Letter.Chunk;
import dev.troupe.consensus.replicatedlog.Letter.Founder;
import dev.troupe.consensus.replicatedlog.Letter.PreVote;
import dev.troupe.consensus.replicatedlog.Letter.PreVoteAnswer;
import dev.troupe.consensus.replicatedlog.Letter.RequestVote;
import dev.troupe.consensus.replicatedlog.Letter.Vote;
import dev.troupe.consensus.replicatedlog.Members;
import dev.troupe.consensus.replicatedlog.ReplicatedLog;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.ForceNewCluster;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.FoundAnew;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.GetStatus;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Propose;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Refused;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Request;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Status;
import dev.troupe.consensus.replicatedlog.ReplicatedLogSettings;
import dev.troupe.consensus.replicatedlog.Rules;
import dev.troupe.consensus.replicatedlog.Snapshot;
import dev.troupe.consensus.replicatedlog.StateMachine;
import dev.troupe.consensus.replicatedlog.StoredLog;
import dev.troupe.core.node.NodeId;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;
import org.apiguardian.api.API;

/**
 * The protocol state of a member. It takes events with their times and produces {@link Effect}s,
 * and uses no clock, disk or network. All times are nanoseconds on this node's monotonic clock.
 */
@API(status = API.Status.INTERNAL)
public final class ReplicatedLogState {

  /** A term can serve as a fencing token, so a forced new cluster skips this many. */
  private static final long MAX_LOST_TERMS = 1 << 20;

  private final Server server;
  private Role role;

  /** Creates the state of a member that has just recovered from its disk. */
  public ReplicatedLogState(
      String group,
      NodeId self,
      ReplicatedLogSettings settings,
      StateMachine machine,
      StoredLog.Image stored,
      long now,
      RandomGenerator random) {
    server = new Server(group, self, settings, machine, stored, random);
    // It may have acknowledged a leader just before it crashed, and that lease may still run.
    server.bindUntil(now + settings.timing().shortest().toNanos());
    // An initial voter queries the others at once.
    role = new Following(server, server.bootstrap().isPending() ? now : now + server.timeout());
  }

  /** Returns the effects since the last call, in order. */
  public List<Effect> takeEffects() {
    return server.takeEffects();
  }

  /** Returns when {@link #wakeup} must be called next. */
  public long wakeAt() {
    return role.wakeAt();
  }

  public void wakeup(long now) {
    become(role.wakeup(now), now);
  }

  /** Returns the current interval between this member's heartbeats, or empty unless it leads. */
  public Optional<Duration> heartbeatInterval() {
    return role instanceof Leading leading
        ? Optional.of(leading.heartbeatInterval())
        : Optional.empty();
  }

  /** Sends a leader's heartbeats. It must then be called once per interval while it leads. */
  public void beat(long now) {
    if (role instanceof Leading leading) {
      become(leading.beat(now), now);
    }
  }

  /** Ends a batch of messages: writes and sends what they have produced. */
  public void flush(long now) {
    become(role.flush(now), now);
  }

  public boolean wantsFlush() {
    return role.wantsFlush();
  }

  /** Records that all events up to this number are on disk. */
  public void stored(long upTo, long now) {
    server.stored(upTo);
    become(role.stored(now), now);
  }

  /** Sets the topics whose commits this member needs to learn of at once. */
  public void awaitTopics(List<String> topics) {
    server.awaitedTopics = topics;
    if (role instanceof Following following) {
      following.reportTopics();
    }
  }

  public void snapshotSaved(long index) {
    server.snapshotSaved(index);
  }

  public void loaded(Internal.Loaded page, long now) {
    if (role instanceof Leading leading) {
      leading.loaded(page, now);
    }
  }

  public void snapshotFailed() {
    server.snapshots.failed();
  }

  /** Fails all pending requests, because the log store has stopped. */
  public void end(long now) {
    role.leave(now);
  }

  public void request(Request request, long now) {
    checkQuorum(now);
    if (request instanceof GetStatus) {
      server.answer(request.replyTo(), status(request.id(), now));
    } else if (request instanceof FoundAnew force) {
      force(force, force.gone(), now);
    } else if (request instanceof ForceNewCluster force) {
      force(force, force.gone(), now);
    } else if (server.awaitsSeed()
        && (request instanceof ReplicatedLog.Read
            || request instanceof Propose it && it.session() != Seed.SESSION)) {
      server.refuse(request, "the group's state is being restored");
    } else {
      become(role.request(request, now), now);
    }
  }

  /** Pauses or resumes the commits of a leader. */
  void holdCommits(boolean holds, long now) {
    if (role instanceof Leading leading) {
      become(leading.holdCommits(holds, now), now);
    }
  }

  /** Adopts a term, unless it has a higher one. */
  void raiseTerm(long term, long now) {
    if (term > server.term()) {
      stepDownFor(term, now);
      server.startTerm(term);
    }
  }

  /**
   * The survivors' configuration takes effect when it is appended, and they then elect this member.
   */
  private void force(Request request, List<NodeId> gone, long now) {
    Members survivors;
    Optional<Entry.Command> first = Optional.empty();
    try {
      survivors = server.bootstrap().survivors(gone, role.leader());
      survivors.committing(server.settings.quorum());
      if (request instanceof ForceNewCluster it && it.tokenFloor() == 0) {
        first = Optional.of(new Entry.Command(Propose.NO_SESSION, it.id(), it.command()));
        survivors = readyFor(first.get(), it.featureLevel(), survivors);
      }
    } catch (IllegalArgumentException e) {
      server.answer(request.replyTo(), new Refused(request.id(), e.getMessage(), true));
      return;
    }
    boolean skipsTokens = first.isEmpty() && survivors.featureLevel() >= FeatureLevel.LEVEL_3;
    server.startTerm(server.term() + (skipsTokens ? MAX_LOST_TERMS : 1));
    server.tokenFloor.lift().ifPresent(this::appendForced); // as lost entries may have done
    if (skipsTokens) {
      appendForced(
          Machine.skippingTokens(request instanceof ForceNewCluster it ? it.tokenFloor() : 0));
    }
    // In this order, every log that has the configuration also has the command.
    first.ifPresent(this::appendForced);
    server.tokenFloor.lift().ifPresent(this::appendForced); // above the lost voters, if they return
    appendForced(new Entry.NewMembers(survivors));
    server.submitEntries();
    server.carried.keepForcedChange(request);
    server.report("founded-anew", "members", survivors.toString(), "generation", server.term());
    become(Candidacy.campaign(server, now, false), now);
  }

  /** Returns the configuration at the level of a command, or throws if it could not be applied. */
  private Members readyFor(Entry.Command command, int level, Members survivors) {
    Optional<String> fault =
        level > FeatureLevel.NEWEST
            ? Optional.of(
                "this build does not support feature level %d: upgrade it".formatted(level))
            : server.machine.fault(command, Math.max(level, survivors.featureLevel()));
    if (fault.isPresent()) {
      throw new IllegalArgumentException(fault.get());
    }
    return level > survivors.featureLevel()
        ? survivors.raisedTo(level, server.settings)
        : survivors;
  }

  private void appendForced(Entry.Payload payload) {
    server.append(new Entry(server.log.lastIndex() + 1, server.term(), payload));
  }

  public void receive(Letter letter, long now) {
    if (!letter.group().equals(server.incarnation().id()) || letter.from().equals(server.self)) {
      server.report("stranger-ignored", "from", letter.from().name(), "of", letter.group());
      return;
    }
    if (!checkProvenance(letter, now)) {
      return;
    }
    server.tokenFloor.noteLevel(letter);
    checkQuorum(now);
    switch (letter.message()) {
      case AskFounder question -> {
        if (server.bootstrap().asked(letter.from(), letter.identity(), letter.level(), question)
            && role instanceof Candidacy) {
          become(
              new Following(server, now + server.timeout()),
              now); // it may have counted the lost journal's vote
        }
      }
      case Founder answer ->
          server.bootstrap().answered(letter.from(), letter.identity(), letter.level(), answer);
      case Letter.AskLimits() ->
          server.send(letter.from(), new Letter.Limits(Rules.of(server.settings).allLimits()));
      // Vote requests have their own rules for adopting a term.
      case PreVote asked -> answerPreVote(letter.from(), asked, now);
      case RequestVote asked -> answerVote(letter.from(), letter.term(), asked, now);
      default -> receiveInTerm(letter, now);
    }
  }

  /** Returns whether the protocol may act on this message. */
  private boolean checkProvenance(Letter letter, long now) {
    if (server.provenance.isForeign(letter)) {
      if (isOutvotedBy(letter, now)) {
        throw new IllegalStateException(
            "this node's data of group %s belongs to another cluster than that of the leader %s, or predates a restore. Give the node its own volume, or an empty one"
                .formatted(server.group, letter.from()));
      }
      server.report("foreign-member", "from", letter.from().name());
      return false;
    }
    if (server.provenance.provesOwnDiskOld(letter)) {
      server.report("disk-outdated", "witness", letter.from().name());
      stepDownFor(server.term(), now);
      server.journal.renew();
    }
    server.provenance.remember(letter);
    if (letter.message() instanceof Letter.CheckDisk) {
      return false;
    }
    if (server.provenance.mayBeFromOldDisk(letter)) {
      server.send(letter.from(), new Letter.CheckDisk());
      return false;
    }
    return true;
  }

  /**
   * Whether this foreign message is from a leader of several voters that this member should follow.
   */
  private boolean isOutvotedBy(Letter letter, long now) {
    if (!(letter.message() instanceof Append) || letter.context().marks().size() < 2) {
      return false;
    }
    return server.journal.isOnlyVoter()
        ? server.settings.founders().isVoter(letter.from())
        : role.leader().isEmpty()
            && !server.isBoundAt(now)
            && server.members().contains(letter.from());
  }

  /** After a pause, a leader checks its quorum before it handles any message. */
  private void checkQuorum(long now) {
    if (role instanceof Leading leading && now >= leading.lease().quorumLostAt()) {
      wakeup(now);
    }
  }

  /** Adopts a newer term, and rejects a request of an older term (Raft §5.1). */
  private void receiveInTerm(Letter letter, long now) {
    raiseTerm(letter.term(), now);
    // A member that grants a pre-vote may be in an older term. It adopts the new one when it votes.
    boolean granted = letter.message() instanceof PreVoteAnswer;
    if (letter.term() == server.term() || granted) {
      become(role.receive(letter, now), now);
      return;
    }
    switch (letter.message()) {
      case Append append -> refuse(letter.from(), append.previous(), append.sentAt());
      case Chunk chunk -> refuse(letter.from(), chunk.index(), chunk.sentAt());
      default -> {
        // A response from an older term.
      }
    }
  }

  private void refuse(NodeId from, long previous, long sentAt) {
    server.sendWhenStored(from, new AppendAnswer(false, 0, previous, 0, sentAt, Append.NEVER));
  }

  private void stepDownFor(long newer, long now) {
    if (role instanceof Leading) {
      server.report("stepped-down", "generation", server.term(), "reason", "saw term " + newer);
    }
    if (role.leader().isPresent()) {
      server.tell(new ReplicatedLog.Following(newer, Optional.empty()));
    }
    long electionAt =
        role instanceof Following following ? following.electionAt() : now + server.timeout();
    become(new Following(server, electionAt), now);
  }

  private void become(Role next, long now) {
    if (next != role) {
      Role former = role;
      role = next;
      former.leave(now);
    }
  }

  // Votes

  /**
   * Whether this member must withhold its vote: it has heard from a leader recently, or has held a
   * lease itself recently. This makes leases safe, and keeps a returning member from disrupting the
   * leader (thesis §4.2.3, §6.4.1). The longer waits of {@link LeaderTimeout} only avoid elections.
   */
  private boolean isBoundAt(long now) {
    return server.isBoundAt(now)
        || server.awaitsFirstLeaderAt(now)
        || role instanceof Following following && server.isBoundAt(now - following.grace())
        || role instanceof Leading leading
            && (server.leaderGrace() > 0 || leading.lease().isValidAt(now));
  }

  private void answerPreVote(NodeId from, PreVote asked, long now) {
    boolean granted =
        asked.next() > server.term()
            && !isBoundAt(now)
            && mayElect(asked.lastIndex(), asked.lastTerm());
    server.send(from, new PreVoteAnswer(asked.next(), granted));
    // A split vote takes long in a new group, so its pre-candidates yield to the lowest name.
    boolean yields = granted && server.firstVoteGrace() > 0 && from.compareTo(server.self) < 0;
    if (yields && role.name() == ReplicatedLog.Role.PRE_CANDIDATE) {
      become(new Following(server, now + server.timeout()), now);
    }
  }

  private void answerVote(NodeId from, long term, RequestVote asked, long now) {
    if (term < server.term() || isBoundAt(now) && !asked.transfer()) {
      server.sendWhenStored(from, new Vote(false));
      return;
    }
    boolean upToDate = mayElect(asked.lastIndex(), asked.lastTerm());
    if (term > server.term()) {
      stepDownFor(term, now);
      if (upToDate) {
        vote(term, from, now);
      } else {
        server.startTerm(term);
      }
    } else if (upToDate && server.votedFor().isEmpty()) {
      vote(term, from, now);
    }
    server.sendWhenStored(
        from, server.tokenFloor.vote(server.votedFor().equals(Optional.of(from))));
  }

  /**
   * Whether this member may vote for a candidate with this log. A candidate with a blank log would
   * bootstrap the group, so this member must have confirmed that all initial voters are blank.
   */
  private boolean mayElect(long lastIndex, long lastTerm) {
    return server.log.isNoNewerThan(lastIndex, lastTerm) && (lastIndex > 0 || server.isVoter());
  }

  /** Votes, and resets the election timeout to give the candidate time to win. */
  private void vote(long term, NodeId candidate, long now) {
    server.vote(term, candidate);
    long grace = Math.max(server.leaderGrace(), server.awaitFirstLeader(now));
    become(new Following(server, now + grace + server.timeout()), now);
  }

  // For observers

  Role role() {
    return role;
  }

  public Server server() {
    return server;
  }

  public Status status(long id, long now) {
    var leading = role instanceof Leading leader ? Optional.of(leader) : Optional.<Leading>empty();
    return new Status(
        id,
        server.self,
        role.name(),
        server.term(),
        role.leader(),
        Duration.ofNanos(leading.map(leader -> leader.lease().left(now)).orElse(0L)),
        server.commit(),
        server.log.lastIndex(),
        server.disk.lastIndex(),
        server.snapshot().map(Snapshot::index).orElse(0L),
        server.members().published(),
        leading.map(leader -> leader.replication.followerStatuses(now)).orElse(List.of()),
        leading.map(leader -> leader.replication.health(now)),
        server.log.lastTerm(),
        leading.map(Leading::missing).orElseGet(server::missing));
  }
}
