package dev.troupe.consensus.paxos;

import dev.troupe.consensus.paxos.Paxos.Phase;
import dev.troupe.consensus.paxos.Paxos.Proposal;
import dev.troupe.core.node.NodeId;
import java.util.Collections;
import java.util.Comparator;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The phase of a proposer. It is volatile, but each ballot is recorded on disk before it is used.
 */
sealed interface Proposer {
  Proposer IDLE = new Idle();

  default Phase phase() {
    return switch (this) {
      case Idle it -> Phase.IDLE;
      case Asking it -> Phase.ASKING;
      case BackingOff it -> Phase.BACKING_OFF;
      case Preparing it -> Phase.PREPARING;
      case Accepting it -> Phase.ACCEPTING;
    };
  }

  /** Returns the state that carries over from one ballot to the next. */
  Attempt attempt();

  /** Returns the current ballot. */
  default Optional<Ballot> ballot() {
    return switch (this) {
      case Preparing it -> Optional.of(it.asked);
      case Accepting it -> Optional.of(it.proposal.ballot());
      default -> Optional.empty();
    };
  }

  /** Returns this proposer with another deadline. */
  default Proposer with(Attempt other) {
    return switch (this) {
      case Idle it ->
          throw new IllegalStateException(
              "an idle proposer cannot have an attempt, but was given " + other);
      case Asking it -> new Asking(other);
      case BackingOff it -> new BackingOff(other);
      case Preparing it -> new Preparing(other, it.asked, it.promises);
      case Accepting it -> new Accepting(other, it.proposal);
    };
  }

  /**
   * The goal and the progress of a proposer.
   *
   * @param wish the value to propose unless another was accepted; empty to learn only
   * @param tries the number of ballots so far
   * @param seen the highest round known to have been promised to another proposer
   * @param until when it gives up
   * @param retryAt when it tries again
   */
  record Attempt(Optional<String> wish, int tries, long seen, long until, long retryAt) {
    static final Attempt NONE = new Attempt(Optional.empty(), 0, 0, Long.MAX_VALUE, Long.MAX_VALUE);

    static Attempt of(Optional<String> wish, long until) {
      return new Attempt(wish, 0, 0, until, until);
    }

    Attempt wishing(String value) {
      return new Attempt(Optional.of(wish.orElse(value)), tries, seen, until, retryAt);
    }

    Attempt tryingUntil(long time) {
      return new Attempt(wish, tries, seen, time, retryAt);
    }

    Attempt retryingAt(long time) {
      return new Attempt(wish, tries, seen, until, time);
    }

    Attempt triedOnceMore() {
      return new Attempt(wish, tries + 1, seen, until, retryAt);
    }

    Attempt having(Ballot told) {
      return new Attempt(wish, tries, Math.max(seen, told.round()), until, retryAt);
    }
  }

  record Idle() implements Proposer {

    @Override
    public Attempt attempt() {
      return Attempt.NONE;
    }
  }

  /** Queries the acceptors without proposing. */
  record Asking(Attempt attempt) implements Proposer {}

  /** Backs off after a rejection. */
  record BackingOff(Attempt attempt) implements Proposer {}

  /**
   * @param promises for each voter that has promised, the proposal that it had accepted
   */
  record Preparing(Attempt attempt, Ballot asked, SortedMap<NodeId, Optional<Proposal>> promises)
      implements Proposer {
    Preparing(Attempt attempt, Ballot asked) {
      this(attempt, asked, Collections.emptySortedMap());
    }

    Preparing promisedBy(NodeId voter, Optional<Proposal> accepted) {
      var more = new TreeMap<>(promises);
      more.put(voter, accepted);
      return new Preparing(attempt, asked, Collections.unmodifiableSortedMap(more));
    }

    /**
     * Returns the value of the newest proposal that any of these voters accepted, since it may
     * already be chosen. Only if there is none, returns the proposer's own value ("Paxos Made
     * Simple" §2.2, P2c).
     */
    String value() {
      return promises.values().stream()
          .flatMap(Optional::stream)
          .max(Comparator.comparing(Proposal::ballot))
          .map(Proposal::value)
          .orElseGet(attempt.wish()::orElseThrow);
    }
  }

  record Accepting(Attempt attempt, Proposal proposal) implements Proposer {}
}
