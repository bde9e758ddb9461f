package dev.troupe.consensus.replicatedlog.raft;

import dev.troupe.consensus.replicatedlog.Entry;
import dev.troupe.consensus.replicatedlog.Entry.Blank;
import dev.troupe.consensus.replicatedlog.Entry.NewMembers;
import dev.troupe.consensus.replicatedlog.FeatureLevel;
import dev.troupe.consensus.replicatedlog.Internal;
import dev.troupe.consensus.replicatedlog.Letter;
import dev.troupe.consensus.replicatedlog.Letter.Append;
import dev.troupe.consensus.replicatedlog.Letter.AppendAnswer;
import dev.troupe.consensus.replicatedlog.Letter.AskReadIndex;
import dev.troupe.consensus.replicatedlog.Letter.ChunkAnswer;
import dev.troupe.consensus.replicatedlog.Members;
import dev.troupe.consensus.replicatedlog.NoCommands;
import dev.troupe.consensus.replicatedlog.ReadPolicy.Level;
import dev.troupe.consensus.replicatedlog.ReplicatedLog;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.ChangeMembers;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.ChangeRules;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Missing;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.NotLeader;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.OpenSession;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Propose;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Read;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Request;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.TransferLeadership;
import dev.troupe.consensus.replicatedlog.ReplicatedLogSettings;
import dev.troupe.consensus.replicatedlog.Rules;
import dev.troupe.consensus.replicatedlog.raft.LeaderReads.Client;
import dev.troupe.consensus.replicatedlog.raft.LeaderReads.Member;
import dev.troupe.consensus.replicatedlog.raft.LeaderReads.Reader;
import dev.troupe.core.node.NodeId;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The leader role: appends, replicates and commits entries (Raft §5.3, §5.4.2). */
final class Leading implements Role {

  private final Server server;
  private final ReplicatedLogSettings.Timing timing;
  final Replication replication;
  private final Proposals proposals;
  private final LeaderReads reads;
  private final MembershipChange change;
  private final Readmission readmission;
  private final LimitAdoption limits;
  private final LeadershipTransfer handover;
  private final Lease lease;
  private final boolean announcesOnDemand;

  /** The index of this term's first entry. Its commit also commits all before it (§5.4.2, §8). */
  private final long first;

  /** The index whose commit fixes this leader's token. */
  private final long tokenKnownAt;

  private long beatAt;

  /** By how much the next heartbeats are postponed, because the group is idle. */
  private long idleDelay;

  private boolean holdsCommits;

  /** Whether to send the commit index at once, instead of with the next entry or heartbeat. */
  private boolean news;

  /** The last sending time before the latest heartbeat round. */
  private long roundBegan = Long.MIN_VALUE;

  Leading(Server server, long now) {
    this.server = server;
    this.timing = server.settings.timing();
    this.replication = new Replication(server, now);
    this.proposals = new Proposals(server);
    this.reads = new LeaderReads(server);
    this.change = new MembershipChange(server, replication);
    this.readmission = new Readmission(server, replication, change);
    this.limits = new LimitAdoption(server, replication, change);
    this.handover = new LeadershipTransfer(server, replication);
    this.lease = new Lease(server, replication, handover, this::mayChangeMembers, now);
    this.announcesOnDemand = server.machine.user.announcesCommitsOnDemand();
    server.carried.leaderIs(server.self).ifPresent(server::answer);
    this.beatAt = now;
    server.startTime(now);
    this.first = server.log.lastIndex() + 1;
    appendFirst(now);
    this.tokenKnownAt = server.log.lastIndex();
    server.report("leader-elected", "generation", server.term(), "first", first);
  }

  /** Appends a no-op or a lift of the tokens, after the configuration that they need. */
  private void appendFirst(long now) {
    Members members = server.members();
    if (members.rules().isPresent()) {
      if (server.tokenFloor.elected()) {
        change.raiseFeatureLevel(FeatureLevel.LEVEL_4);
      }
      server
          .tokenFloor
          .ofNewLeader()
          .ifPresentOrElse(
              lift -> proposals.append(lift, now), () -> server.append(new Blank(), now));
      return;
    }
    server.append(
        new NewMembers(
            members
                .ruledBy(Rules.of(server.settings))
                .raisedTo(server.bootstrap().firstLevel(), server.settings)),
        now);
    server.tokenFloor.ofFirstLeader().forEach(lift -> proposals.append(lift, now));
  }

  @Override
  public ReplicatedLog.Role name() {
    return ReplicatedLog.Role.LEADER;
  }

  @Override
  public Optional<NodeId> leader() {
    return Optional.of(server.self);
  }

  // Time

  @Override
  public long wakeAt() {
    long deadline = Math.min(proposals.deadline(), reads.deadline());
    return Math.min(
        Math.min(Math.min(beatAt, dueAt()), lease.quorumLostAt()),
        Math.min(Math.min(deadline, replication.dueAt()), handover.deadline()));
  }

  /** When a blank entry must advance the group time, on the monotonic clock. */
  private long dueAt() {
    return server.time.when(nextTimeEntryAt());
  }

  /**
   * An entry in flight advances the time as well, and a transfer needs a log that does not grow.
   */
  private long nextTimeEntryAt() {
    boolean quiet = server.commit() == server.log.lastIndex() && handover.target().isEmpty();
    return quiet && server.machine.user.needsTime()
        ? server.time.nextEntryAt(server.machine.user.nextDue())
        : Long.MAX_VALUE;
  }

  /** Returns until when the commit index that this leader sends is certainly the newest. */
  private long sureUntil(long now) {
    return server.commit() >= first ? lease.until(now) : Long.MIN_VALUE;
  }

  @Override
  public Role wakeup(long now) {
    if (now >= lease.quorumLostAt()) {
      return stepDown("no quorum responded in time", now);
    }
    if (onlyElects() && lease.isAlwaysRenewedLate()) {
      return stepDown("the quorum responds too slowly for this leader to hold a lease", now);
    }
    proposals.giveUp(now);
    reads.giveUp(now);
    if (handover.giveUp(now)) {
      announceStepDown("a leadership transfer failed, so a new term starts");
      return Candidacy.campaign(server, now, true);
    }
    if (now >= dueAt() && server.time.at(now) >= nextTimeEntryAt()) {
      server.append(new Blank(), now);
    }
    if (now >= replication.dueAt()) {
      replication.replicate(now, sureUntil(now));
    }
    if (now >= beatAt) {
      server.time.at(now); // read the clock often, or a quiet period would look like a pause
      double early = timing.jitter() * (2 * server.random.nextDouble() - 1);
      beatAt = now + (long) (timing.heartbeat().toNanos() * (1 + early));
      if (mayChangeMembers()) {
        readmission.advance(now);
        if (!change.isInProgress() && change.raiseFeatureLevel(replication.commonLevel(now))) {
          server.tokenFloor.pending().ifPresent(lift -> proposals.append(lift, now));
        }
        limits.advance(now);
      }
      idleDelay = mayChangeMembers() && replication.isIdle(roundBegan) ? server.idleDelay() : 0;
      beatAt += idleDelay;
      replication.heartbeatsDelayedBy(idleDelay);
      replication.updateNeeded();
      replication.resend(now, sureUntil(now));
      beginRound(now);
      renewLease(now); // a single voter gets no response that would renew it
    }
    return this;
  }

  /** Sends heartbeats now. For the rest of this term, the caller decides when they are due. */
  Role beat(long now) {
    beatAt = now;
    Role next = wakeup(now);
    beatAt = Long.MAX_VALUE;
    return next;
  }

  Duration heartbeatInterval() {
    return timing.heartbeat().plusNanos(idleDelay);
  }

  /**
   * Some followers learn of a commit only from the next heartbeat, so an entry brings it forward.
   */
  private void endIdleness(long now) {
    idleDelay = 0;
    if (beatAt != Long.MAX_VALUE) {
      beatAt = Math.min(beatAt, now + timing.heartbeat().toNanos());
    }
  }

  /** In such a group, a leader without a lease can do no work. */
  private boolean onlyElects() {
    return server.machine.user instanceof LeaderToken.Receiver
        || server.machine.user instanceof NoCommands;
  }

  private boolean mayChangeMembers() {
    return server.commit() >= first && handover.target().isEmpty() && !change.isInProgress();
  }

  private void renewLease(long now) {
    lease
        .renewal(now)
        .ifPresent(until -> server.tell(new ReplicatedLog.Leading(server.term(), until)));
  }

  private void beginRound(long now) {
    roundBegan = replication.lastSentAt();
    server.submitEntries();
    replication.broadcast(now, sureUntil(now));
  }

  private Role stepDown(String why, long now) {
    announceStepDown(why);
    return new Following(server, now + server.timeout());
  }

  private void announceStepDown(String why) {
    server.report("stepped-down", "generation", server.term(), "reason", why);
    server.tell(new ReplicatedLog.Following(server.term(), Optional.empty()));
  }

  @Override
  public Role flush(long now) {
    server.submitEntries();
    boolean quiet = server.log.lastIndex() == server.commit();
    if (reads.needRoundAfter(roundBegan) || (news && quiet && !announcesOnDemand)) {
      beginRound(now);
    } else {
      replication.replicate(now, sureUntil(now));
      if (news && quiet) {
        replication.announceCommit(now, sureUntil(now));
      }
    }
    news = false;
    return progressed(now); // a single voter commits without a response
  }

  @Override
  public boolean wantsFlush() {
    // The leader's disk sets the pace: entries that arrive during a write form the next batch.
    boolean entries = server.log.lastIndex() > server.disk.submitted() && server.disk.isIdle();
    return entries || news || reads.needRoundAfter(roundBegan);
  }

  // Messages

  @Override
  public Role receive(Letter letter, long now) {
    NodeId from = letter.from();
    Progress follower = replication.of(from, letter.identity());
    if (follower == null) {
      return this; // the sender is not a member
    }
    follower.supports(letter.level());
    switch (letter.message()) {
      case AppendAnswer answer -> count(follower, answer, now);
      case ChunkAnswer answer -> {
        follower.answered(answer.sentAt(), follower.answeredAt(), now);
        if (follower.received(answer.index(), answer.received(), now)) {
          replication.sendChunk(follower, now);
        }
      }
      case Letter.Awaiting(var topics) -> {
        follower.demand.await(topics, server.commit());
        news |= follower.demand.isUnmet();
      }
      case Letter.Limits(var configured) -> limits.replied(from, configured);
      case AskReadIndex ask -> read(new Member(from, ask.id()), ask.lease(), now);
      case Append append -> Role.reportRival(server, server.self, from);
      default -> {
        // A late vote, or a late response to a request of an earlier role.
      }
    }
    return progressed(now);
  }

  private void count(Progress follower, AppendAnswer answer, long now) {
    if (answer.match() > server.log.lastIndex()) {
      // The group has lost entries that this follower committed. The last entry's term stops it.
      replication.probeFromEnd(follower);
      return;
    }
    follower.answered(answer.sentAt(), answer.answeredAt(), now);
    if (answer.accepted()) {
      follower.accepted(answer.match(), replication.lastSentAt(), now);
      handover.sendIfCaughtUp(now);
    } else if (follower.hasLostEntries(answer)) {
      replication.lostEntries(follower);
      return;
    } else {
      follower.rejected(answer.previous(), replication.hint(follower, answer));
    }
    replication.replicate(follower, now, sureUntil(now));
  }

  void loaded(Internal.Loaded page, long now) {
    replication.loaded(page, now, sureUntil(now));
  }

  @Override
  public Role stored(long now) {
    return progressed(now);
  }

  /**
   * Lets a backup find all groups unchanged at one instant. Nothing is unsafe if it has no effect.
   */
  Role holdCommits(boolean holds, long now) {
    holdsCommits = holds && server.commit() >= first;
    return progressed(now);
  }

  /** Advances the commit index, the reads and the lease after a response or a local write. */
  private Role progressed(long now) {
    if (idleDelay > 0 && server.commit() < server.log.lastIndex()) {
      endIdleness(now);
    }
    if (!holdsCommits) {
      commit();
    }
    reads.confirmed(replication.confirmed(Long.MAX_VALUE));
    renewLease(now);
    boolean over = server.commit() >= server.log.membersIndex();
    return over && !server.isVoter() ? stepDown("no longer a voter", now) : this;
  }

  /**
   * Counts replicas only for entries of this term. Earlier entries commit with them (Raft §5.4.2).
   */
  private void commit() {
    long agreed = replication.agreed();
    if (agreed <= server.commit() || server.log.term(agreed) != server.term()) {
      return;
    }
    boolean wasKnown = server.commit() >= first;
    List<String> touched = server.commitUpTo(agreed, this::applied);
    // Clients of other members may be waiting, for example for expiries.
    news = announcesOnDemand ? replication.committed(touched) : server.machine.user.needsTime();
    if (!wasKnown) {
      reads.commitIsKnown(replication.lastSentAt());
      change.resume();
      server.machine.user.leads(true);
    }
    if (server.machine.user instanceof LeaderToken.Receiver election
        && agreed >= tokenKnownAt
        && !server.awaitsSeed()) {
      election.leadsWith(server.machine.leader());
    }
  }

  private void applied(Entry entry, Machine.Outcome outcome) {
    proposals.applied(entry, outcome);
    if (entry.payload() instanceof NewMembers(Members members)) {
      change.committed(entry, members);
    }
  }

  // Requests

  @Override
  public Role request(Request request, long now) {
    boolean changes = !(request instanceof Read || request instanceof TransferLeadership);
    if (changes && handover.target().isPresent()) {
      // During a transfer the log must not grow, or the target would never catch up.
      server.answer(request.replyTo(), new NotLeader(request.id(), handover.target()));
      return this;
    }
    switch (request) {
      case Propose propose -> proposals.propose(propose, now);
      case OpenSession open -> proposals.open(open, now);
      case Read read -> read(read, now);
      case ChangeMembers changing -> change.begin(changing, server.commit() >= first, now);
      case ChangeRules changing -> change.begin(changing, server.commit() >= first, now);
      case TransferLeadership transfer -> handover.begin(transfer, now);
      default ->
          throw new IllegalArgumentException(
              request.getClass().getSimpleName()
                  + " must be handled before it reaches the leader role");
    }
    return this;
  }

  private void read(Read read, long now) {
    Level level = read.policy().level();
    if (level == Level.LOCAL) {
      reads.answer(new Client(read), server.commit());
    } else {
      read(new Client(read), level != Level.LINEARIZABLE, now);
    }
  }

  private void read(Reader reader, boolean byLease, long now) {
    boolean known = server.commit() >= first;
    if (byLease && known && lease.isValidAt(now)) {
      reads.answer(reader, server.commit());
    } else {
      reads.add(
          reader,
          replication.lastSentAt(),
          known ? Optional.of(server.commit()) : Optional.empty(),
          now);
    }
  }

  @Override
  public void leave(long now) {
    server.bindUntil(lease.promised()); // subscribers may still act on the lease
    server.machine.user.leads(false);
    proposals.leave();
    reads.leave();
    change.leave();
    handover.leave();
  }

  Lease lease() {
    return lease;
  }

  /** Voters that came back with another journal, and members whose build is too old. */
  List<Missing> missing() {
    int level = server.members().featureLevel();
    return Stream.concat(
            replication.replaced().stream().map(Missing::otherJournal),
            replication.outdated().stream().map(node -> Missing.outdated(node, level)))
        .toList();
  }
}
