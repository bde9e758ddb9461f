package dev.troupe.consensus.replicatedlog.raft;

import dev.troupe.consensus.replicatedlog.Entry;
import dev.troupe.consensus.replicatedlog.Entry.NewMembers;
import dev.troupe.consensus.replicatedlog.Members;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.ChangeMembers;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.ChangeRules;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.MembersChanged;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Missing;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Refused;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Reply;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Request;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Unknown;
import dev.troupe.consensus.replicatedlog.Rules;
import dev.troupe.core.node.NodeId;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.LongFunction;
import java.util.function.Supplier;

/**
 * Changes the configuration through the log, one change at a time: first a joint configuration, in
 * which the old and the new voters must both agree, and then the new one (Raft §6, thesis §4.3).
 */
final class MembershipChange {

  private final Server server;
  private final Replication replication;
  private Optional<Request> asked;

  MembershipChange(Server server, Replication replication) {
    this.server = server;
    this.replication = replication;
    this.asked = server.carried.takeForcedChange();
  }

  /**
   * Starts a membership change, or rejects it with the reason.
   *
   * @param commitIsKnown whether an entry of this term is committed. Until then, an earlier
   *     leader's change may be in progress unnoticed (Ongaro, raft-dev, 10 July 2015)
   */
  void begin(ChangeMembers request, boolean commitIsKnown, long now) {
    begin(request, () -> target(request), target -> fault(request, target), commitIsKnown, now);
  }

  /** Starts a change of the rules. A new quorum rule also goes through a joint configuration. */
  void begin(ChangeRules request, boolean commitIsKnown, long now) {
    begin(
        request,
        () -> server.members().settled().ruledBy(completed(request.rules())),
        target -> fault(request.rules()),
        commitIsKnown,
        now);
  }

  /**
   * Keeps the limits that are not named. Otherwise each member would fall back to its own settings.
   */
  private Rules completed(Rules wanted) {
    Rules before = server.members().rules().orElse(Rules.of(server.settings));
    var limits = new TreeMap<>(before.limits());
    for (String name : wanted.limits().keySet()) {
      long limit = wanted.limits().get(name);
      if (limit < 1 || limit > Integer.MAX_VALUE) {
        throw new IllegalArgumentException(
            "%s = %d: use 1 to %d".formatted(name, limit, Integer.MAX_VALUE));
      }
      limits.put(name, limit);
    }
    return new Rules(
            wanted.quorum(),
            wanted.sessions(),
            wanted.answersEach(),
            limits,
            server.members().featureLevel())
        .overriding(before, server.settings);
  }

  private void begin(
      Request request,
      Supplier<Members> asksFor,
      Function<Members, Optional<String>> faults,
      boolean commitIsKnown,
      long now) {
    Members target;
    try {
      target = asksFor.get();
      target.committing(server.settings.quorum()); // throws if the rule does not allow these voters
    } catch (IllegalArgumentException e) {
      server.answer(request.replyTo(), new Refused(request.id(), e.getMessage(), true));
      return;
    }
    Optional<String> obstacle = obstacle(target, commitIsKnown);
    Optional<String> fault = faults.apply(target);
    Optional<String> silence = silence(target, now);
    if (obstacle.isPresent()) {
      server.refuse(request, obstacle.get());
    } else if (target.equals(server.members())) {
      server.answer(
          request.replyTo(),
          new MembersChanged(request.id(), server.log.membersIndex(), target.published()));
    } else if (fault.isPresent()) {
      server.answer(request.replyTo(), new Refused(request.id(), fault.get(), true));
    } else if (silence.isPresent()) {
      server.refuse(request, silence.get());
    } else {
      asked = Optional.of(request);
      append(server.members().towards(target));
    }
  }

  /** A new voter is recorded with the journal that it responds with now. */
  private Members target(ChangeMembers request) {
    Members now = server.members();
    var identities = new TreeMap<>(now.identities());
    for (NodeId voter : request.voters()) {
      Progress follower = replication.of(voter);
      if (!now.isVoter(voter) && follower != null) {
        identities.put(voter, follower.identity());
      }
    }
    return new Members(
        request.voters(), List.of(), request.learners(), identities, now.rules(), Optional.empty());
  }

  /**
   * Raises the feature level to one that all members support, and returns whether it did. That
   * changes no quorum, so it is safe before the leader's first commit.
   */
  boolean raiseFeatureLevel(int common) {
    if (common <= server.members().featureLevel()
        || !server.machine.user.allowsFeatureLevel(common)) {
      return false;
    }
    append(server.members().raisedTo(common, server.settings));
    server.report("feature-level-raised", "level", common);
    LimitAdoption.ignored(server).forEach(server::warn);
    return true;
  }

  boolean isInProgress() {
    return server.members().isJoint() || server.log.membersIndex() > server.commit();
  }

  /** Returns the reason why the change must wait, if there is one. */
  private Optional<String> obstacle(Members target, boolean commitIsKnown) {
    Members now = server.members();
    if (!commitIsKnown || isInProgress()) {
      return Optional.of(
          "another configuration change may be in progress: retry when it has completed");
    }
    for (NodeId voter : target.voters()) {
      if (now.learners().contains(voter)) {
        if (!replication.of(voter).hasAnswered()) {
          return Optional.of(voter + " has not answered yet: wait until it has caught up");
        }
        if (replication.outdated().contains(voter)) {
          return Optional.of(voter + " " + Missing.outdated(voter, now.featureLevel()).why());
        }
        long lag = server.log.lastIndex() - replication.of(voter).match();
        if (lag > server.settings.snapshots().trailing()) {
          return Optional.of(
              "%s lacks %d entries, at most %d are allowed: wait until it has caught up"
                  .formatted(voter, lag, server.settings.snapshots().trailing()));
        }
      }
    }
    return Optional.empty();
  }

  /**
   * Returns the reason why the request is invalid for the current configuration, if there is one.
   */
  private Optional<String> fault(ChangeMembers request, Members target) {
    Members now = server.members();
    // The level is left out: the leader raises it by itself, and older clients do not see it.
    var basedOn = request.basedOn().map(seen -> seen.atFeatureLevel(now.featureLevel()));
    if (basedOn.isPresent() && !basedOn.get().equals(now.atFeatureLevel(now.featureLevel()))) {
      return Optional.of("the members were changed meanwhile: check the group's status, and retry");
    }
    for (NodeId voter : target.voters()) {
      if (!now.contains(voter)) {
        return Optional.of(voter + " is not a member: make it a learner first");
      }
    }
    for (NodeId learner : target.learners()) {
      if (now.isVoter(learner)) {
        return Optional.of(learner + " is a voter: remove it first, then add it as a learner");
      }
    }
    return Optional.empty();
  }

  private Optional<String> fault(Rules rules) {
    boolean named = server.members().rules().flatMap(Rules::quorum).isPresent();
    return rules.quorum().isPresent() == named
        ? Optional.empty()
        : Optional.of(
            named
                ? "the quorum rule is missing: this group needs one"
                : "this group's quorum rule is set in code: omit it");
  }

  /** A change to voters that have no responsive quorum would stall, and could not be undone. */
  private Optional<String> silence(Members target, long now) {
    var rule = server.settings.quorum();
    var answering = replication.answering(now);
    boolean enough =
        target.committing(rule).isMetBy(answering) && target.electing(rule).isMetBy(answering);
    return enough
        ? Optional.empty()
        : Optional.of(
            "too few of these voters are responding to form a quorum: only %s"
                .formatted(answering));
  }

  void append(Members next) {
    server.append(new Entry(server.log.lastIndex() + 1, server.term(), new NewMembers(next)));
    replication.followMembers();
    server.report("members-appended", "members", next.toString(), "generation", server.term());
  }

  /** Completes a change that an earlier leader left in its joint configuration. */
  void resume() {
    if (server.members().isJoint() && server.log.membersIndex() <= server.commit()) {
      append(server.members().settled());
    }
  }

  /** Continues after a configuration of this leader or an earlier one has been committed. */
  void committed(Entry entry, Members members) {
    boolean inForce = server.log.membersIndex() == entry.index();
    if (members.isJoint() && inForce) {
      append(members.settled());
    } else if (inForce) {
      server.report("members-changed", "members", members.toString(), "index", entry.index());
      answer(id -> new MembersChanged(id, entry.index(), members.published()));
    }
  }

  void leave() {
    answer(id -> new Unknown(id, "the leader stepped down before the change completed"));
  }

  /** Replies to the request for the current change, if there is one. */
  private void answer(LongFunction<Reply> reply) {
    asked.ifPresent(request -> server.answer(request.replyTo(), reply.apply(request.id())));
    asked = Optional.empty();
  }
}
