package dev.troupe.consensus.replicatedlog.raft;

import dev.troupe.consensus.replicatedlog.Letter;
import dev.troupe.consensus.replicatedlog.Letter.Append;
import dev.troupe.consensus.replicatedlog.Letter.AskReadIndex;
import dev.troupe.consensus.replicatedlog.Letter.Chunk;
import dev.troupe.consensus.replicatedlog.Letter.PreVote;
import dev.troupe.consensus.replicatedlog.Letter.PreVoteAnswer;
import dev.troupe.consensus.replicatedlog.Letter.ReadIndex;
import dev.troupe.consensus.replicatedlog.Letter.RequestVote;
import dev.troupe.consensus.replicatedlog.Letter.Vote;
import dev.troupe.consensus.replicatedlog.ReplicatedLog;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.NotLeader;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Read;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Request;
import dev.troupe.core.node.NodeId;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Consumer;

/** The candidate role: runs a pre-vote, and then requests votes (Raft §5.2). */
final class Candidacy implements Role {

  private final Server server;
  private final boolean isPreVote;
  private final SortedSet<NodeId> votes = new TreeSet<>();

  /** The number of the event that records this member's vote for itself. */
  private final long ownVote;

  private final long retryAt;

  private Candidacy(Server server, boolean isPreVote, long ownVote, long now) {
    this.server = server;
    this.isPreVote = isPreVote;
    this.ownVote = ownVote;
    this.retryAt = now + server.timeout() + (isPreVote ? 0 : server.awaitFirstLeader(now));
  }

  /** Starts a pre-vote, so that a member that cannot win does not raise the term (thesis §9.6). */
  static Role stand(Server server, long now) {
    if (!server.settings.timing().preVote()) {
      return campaign(server, now, false);
    }
    var asking = new Candidacy(server, true, 0, now);
    server.report("pre-candidate", "generation", server.term() + 1);
    var request = new PreVote(server.term() + 1, server.log.lastIndex(), server.log.lastTerm());
    asking.toOtherVoters(voter -> server.send(voter, request));
    return asking.count(server.self, server.identity(), now);
  }

  /**
   * Votes for itself in a new term. No request is sent before the vote is on disk. Otherwise a
   * member that crashed could lead twice in one term, with two different logs.
   */
  static Role campaign(Server server, long now, boolean transfer) {
    server.vote(server.term() + 1, server.self);
    var candidate = new Candidacy(server, false, server.disk.asked(), now);
    server.report("candidate", "generation", server.term());
    var request = new RequestVote(server.log.lastIndex(), server.log.lastTerm(), transfer);
    candidate.toOtherVoters(voter -> server.sendWhenStored(voter, request));
    return candidate.stored(now);
  }

  private void toOtherVoters(Consumer<NodeId> action) {
    for (NodeId node : server.members().all()) {
      if (server.members().isVoter(node) && !node.equals(server.self)) {
        action.accept(node);
      }
    }
  }

  @Override
  public ReplicatedLog.Role name() {
    return isPreVote ? ReplicatedLog.Role.PRE_CANDIDATE : ReplicatedLog.Role.CANDIDATE;
  }

  @Override
  public Optional<NodeId> leader() {
    return Optional.empty();
  }

  @Override
  public long wakeAt() {
    return retryAt;
  }

  @Override
  public Role wakeup(long now) {
    return now >= retryAt ? stand(server, now) : this;
  }

  @Override
  public Role stored(long now) {
    boolean voted = !isPreVote && server.disk.isStored(ownVote) && !votes.contains(server.self);
    return voted ? count(server.self, server.identity(), now) : this;
  }

  @Override
  public Role receive(Letter letter, long now) {
    server.tokenFloor.hear(letter);
    return switch (letter.message()) {
      case PreVoteAnswer answer
          when isPreVote && answer.granted() && answer.next() == server.term() + 1 ->
          count(letter.from(), letter.identity(), now);
      case Vote vote when !isPreVote && vote.granted() ->
          count(letter.from(), letter.identity(), now);
      // This term already has a leader.
      case Append append -> follow().receive(letter, now);
      case Chunk chunk -> follow().receive(letter, now);
      case AskReadIndex ask -> {
        server.send(letter.from(), new ReadIndex(ask.id(), ReadIndex.NONE));
        yield this;
      }
      default -> this;
    };
  }

  private Role follow() {
    return new Following(server, retryAt);
  }

  /**
   * A vote from a journal that the group does not know is void: the voter may have lost its votes.
   */
  private Role count(NodeId voter, long identity, long now) {
    if (server.members().isVoter(voter, identity)) {
      votes.add(voter);
    }
    if (!server.electing().isMetBy(votes)) {
      return this;
    }
    return isPreVote ? campaign(server, now, false) : new Leading(server, now);
  }

  @Override
  public Role request(Request request, long now) {
    if (request instanceof Read read) {
      var reads = new FollowerReads(server);
      reads.read(read, leader(), now);
    } else {
      server.answer(request.replyTo(), new NotLeader(request.id(), leader()));
    }
    return this;
  }

  @Override
  public void leave(long now) {
    // A candidate holds no pending requests.
  }
}
