package dev.troupe.consensus.replicatedlog.raft;

import dev.troupe.consensus.replicatedlog.Entry;
import dev.troupe.consensus.replicatedlog.FeatureLevel;
import dev.troupe.consensus.replicatedlog.Letter;
import dev.troupe.consensus.replicatedlog.Letter.Append;
import dev.troupe.consensus.replicatedlog.Letter.AppendAnswer;
import dev.troupe.consensus.replicatedlog.Letter.AskReadIndex;
import dev.troupe.consensus.replicatedlog.Letter.Chunk;
import dev.troupe.consensus.replicatedlog.Letter.ChunkAnswer;
import dev.troupe.consensus.replicatedlog.Letter.ReadIndex;
import dev.troupe.consensus.replicatedlog.Letter.TimeoutNow;
import dev.troupe.consensus.replicatedlog.ReplicatedLog;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.NotLeader;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Read;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Request;
import dev.troupe.consensus.replicatedlog.Snapshot;
import dev.troupe.core.node.NodeId;
import java.util.Optional;

/** The follower role: accepts entries and snapshots from the leader (Raft §5.2, §5.3). */
final class Following implements Role {

  private final Server server;
  private final FollowerReads reads;
  private Optional<NodeId> leader = Optional.empty();
  private Optional<IncomingSnapshot> incoming = Optional.empty();

  /** A complete snapshot that the state machine was not ready for, because it lacked files. */
  private Optional<Snapshot> awaited = Optional.empty();

  private long electionAt;
  private boolean leaderTakesTopics;

  /** The last index known to match the leader's log. It may be less than this log's last index. */
  private long verified;

  Following(Server server, long electionAt) {
    this.server = server;
    this.electionAt = electionAt;
    this.reads = new FollowerReads(server);
    this.verified = server.commit(); // every leader has all committed entries (Raft §5.4)
  }

  @Override
  public ReplicatedLog.Role name() {
    return ReplicatedLog.Role.FOLLOWER;
  }

  @Override
  public Optional<NodeId> leader() {
    return leader;
  }

  @Override
  public long wakeAt() {
    return Math.min(electionAt(), reads.deadline());
  }

  long electionAt() {
    return electionAt + grace();
  }

  /** Returns by how much the known leader may exceed the election timeout. */
  long grace() {
    return leader.isPresent() ? server.leaderGrace() : 0;
  }

  @Override
  public Role wakeup(long now) {
    reads.giveUp(now);
    if (now < electionAt()) {
      return this;
    }
    lose();
    if (server.mayCampaign() && !server.tokenFloor.delaysElection(now)) {
      return Candidacy.stand(server, now);
    }
    if (server.bootstrap().isPending()) {
      if (!server.machine.user.allowsBootstrap()) {
        electionAt = now + server.settings.timing().heartbeat().toNanos();
        return this;
      }
      server.bootstrap().ask();
    }
    electionAt = now + server.timeout();
    return this;
  }

  private void lose() {
    if (leader.isPresent()) {
      server.report("leader-lost", "leader", leader.get().name());
      leader = Optional.empty();
      server.tell(new ReplicatedLog.Following(server.term(), leader));
    }
  }

  @Override
  public Role receive(Letter letter, long now) {
    NodeId from = letter.from();
    switch (letter.message()) {
      case Append append when hear(from, now) -> {
        installAwaited(from, append.sentAt(), now);
        append(from, append, now);
        reads.leaderCommitted(append.commit(), from, now);
        if (!letter.context().needed().isEmpty()) {
          server.needed(letter.context().needed());
        }
        leaderSupports(letter.level());
      }
      case Chunk chunk when hear(from, now) -> {
        server.provenance.adopt(letter.context().history());
        install(from, chunk, now);
      }
      case TimeoutNow timeoutNow when server.isVoter() && leader.equals(Optional.of(from)) -> {
        return Candidacy.campaign(server, now, true);
      }
      case Letter.EntriesLost(long identity) when identity == server.identity() ->
          server.journal.renew();
      case ReadIndex index -> {
        commit(Math.min(index.index(), verified)); // without waiting for the next heartbeat
        reads.indexIs(index);
      }
      case AskReadIndex ask -> server.send(from, new ReadIndex(ask.id(), ReadIndex.NONE));
      default -> {
        // A response to a request of an earlier role, or a duplicate.
      }
    }
    return this;
  }

  private void leaderSupports(int level) {
    if (!leaderTakesTopics && level >= FeatureLevel.LEVEL_4) {
      leaderTakesTopics = true;
      if (!server.awaitedTopics.isEmpty()) {
        reportTopics();
      }
    }
  }

  void reportTopics() {
    if (leaderTakesTopics) {
      leader.ifPresent(to -> server.send(to, new Letter.Awaiting(server.awaitedTopics)));
    }
  }

  /** Resets the election timeout if the sender is this term's leader, and returns whether it is. */
  private boolean hear(NodeId from, long now) {
    if (leader.isEmpty()) {
      leader = Optional.of(from);
      server.report("following", "generation", server.term(), "leader", from.name());
      server.tell(new ReplicatedLog.Following(server.term(), leader));
      server.carried.leaderIs(from).ifPresent(server::answer);
    } else if (!leader.get().equals(from)) {
      Role.reportRival(server, leader.get(), from);
      return false;
    }
    server.bindUntil(now + server.settings.timing().shortest().toNanos());
    electionAt = now + server.timeout();
    return true;
  }

  private void append(NodeId from, Append append, long now) {
    Log log = server.log;
    server.timeAnnounced(append.moment());
    long previous = append.previous();
    requireFitsSnapshot(previous, append.previousTerm());
    if (previous >= log.base() && !log.has(previous, append.previousTerm())) {
      server.requireUncommitted(previous);
      server.send(from, rejected(append, now));
      return;
    }
    for (Entry entry : append.entries()) {
      take(entry);
    }
    server.submitEntries();
    verified = Math.max(verified, previous + append.entries().size());
    commit(Math.min(append.commit(), verified));
    if (server.commit() >= append.commit()) {
      reads.freshAsOf(append.heard(), now);
    }
    if (append.entries().isEmpty()) {
      // A heartbeat's response does not wait for the disk, so it reports only what is stored.
      long match = Math.min(verified, server.disk.lastIndex());
      server.send(from, accepted(match, previous, append.sentAt(), now));
    } else {
      server.sendWhenStored(from, accepted(verified, previous, append.sentAt(), now));
    }
  }

  /** Truncates the log only if it has an entry of another term at this index (Raft §5.3). */
  private void take(Entry entry) {
    Log log = server.log;
    requireFitsSnapshot(entry.index(), entry.term());
    if (entry.index() <= log.base() || log.has(entry.index(), entry.term())) {
      return;
    }
    if (entry.index() <= log.lastIndex()) {
      server.truncate(entry.index());
    }
    server.append(entry);
  }

  /** Compacted entries match the leader's, unless the group has lost committed entries. */
  private void requireFitsSnapshot(long index, long term) {
    Log log = server.log;
    if (index <= log.base() && term > log.term(log.base())) {
      server.requireUncommitted(index); // terms never decrease, so the snapshot has another
    }
  }

  /** Rejects with a hint that skips the whole conflicting term (Raft §5.3). */
  private AppendAnswer rejected(Append append, long now) {
    long previous = append.previous();
    long hint =
        previous > server.log.lastIndex()
            ? server.log.lastIndex() + 1
            : Math.max(server.log.firstOfTermAt(previous), server.commit() + 1);
    return new AppendAnswer(false, 0, previous, hint, append.sentAt(), reads.stamp(now));
  }

  private AppendAnswer accepted(long match, long previous, long sentAt, long now) {
    return new AppendAnswer(true, match, previous, 0, sentAt, reads.stamp(now));
  }

  private void commit(long index) {
    if (index > server.commit()) {
      server.commitUpTo(index, (entry, outcome) -> {});
      reads.applied();
    }
  }

  private void install(NodeId from, Chunk chunk, long now) {
    if (chunk.index() <= server.commit()) {
      incoming = Optional.empty();
      server.sendWhenStored(from, accepted(verified, chunk.index(), chunk.sentAt(), now));
      return;
    }
    if (incoming.isEmpty() || !incoming.get().isOf(chunk)) {
      incoming = Optional.of(new IncomingSnapshot(chunk.index()));
    }
    Optional<Snapshot> whole = incoming.get().take(chunk);
    if (whole.isEmpty()) {
      server.send(from, new ChunkAnswer(chunk.index(), incoming.get().received(), chunk.sentAt()));
      return;
    }
    incoming = Optional.empty();
    awaited = whole;
    installAwaited(from, chunk.sentAt(), now);
  }

  /**
   * Installs the awaited snapshot once its files are there, even if the leader has a newer one by
   * then. Waiting for the leader's resend would never succeed under load, because each resend names
   * files that were written since the last.
   */
  private void installAwaited(NodeId from, long sentAt, long now) {
    awaited = awaited.filter(snapshot -> snapshot.index() > server.commit());
    if (awaited.isEmpty() || !server.machine.isReadyFor(awaited.get())) {
      return;
    }
    Snapshot snapshot = awaited.get();
    awaited = Optional.empty();
    server.install(snapshot);
    verified = Math.max(verified, snapshot.index());
    reads.applied();
    server.sendWhenStored(from, accepted(verified, snapshot.index(), sentAt, now));
  }

  @Override
  public Role request(Request request, long now) {
    if (request instanceof Read read) {
      reads.read(read, leader, now);
    } else {
      server.answer(request.replyTo(), new NotLeader(request.id(), leader));
    }
    return this;
  }

  @Override
  public Role stored(long now) {
    return this;
  }

  @Override
  public void leave(long now) {
    reads.leave();
  }
}
