package dev.troupe.consensus.paxos;

import dev.troupe.consensus.paxos.Paxos.BallotPromised;
import dev.troupe.consensus.paxos.Paxos.Event;
import dev.troupe.consensus.paxos.Paxos.Proposal;
import dev.troupe.consensus.paxos.Paxos.ProposalAccepted;
import dev.troupe.consensus.paxos.Paxos.ValueLearned;
import java.util.Optional;
import org.apiguardian.api.API;

/**
 * An acceptor's durable state for one decree ("Paxos Made Simple" §2.5).
 *
 * @param promised the newest ballot that it has promised
 * @param accepted the newest proposal that it has accepted; never newer than the promise
 * @param chosen the value that it has learned
 */
@API(status = API.Status.INTERNAL)
public record Acceptor(
    Optional<Ballot> promised, Optional<Proposal> accepted, Optional<String> chosen) {

  /** The state before any promise. */
  public static final Acceptor BLANK =
      new Acceptor(Optional.empty(), Optional.empty(), Optional.empty());

  /** The round of the newest promise, or 0 if there is none. */
  long round() {
    return promised.map(Ballot::round).orElse(0L);
  }

  /** Returns the promise that makes this acceptor reject the ballot, if there is one. */
  Optional<Ballot> promisedBeyond(Ballot ballot) {
    return promised.filter(promise -> promise.compareTo(ballot) > 0);
  }

  /**
   * @throws IllegalStateException if the event breaks a promise, or changes an accepted or learned
   *     value. The journal is then corrupt, and voting with it would be unsafe
   */
  public Acceptor apply(Event event) {
    return switch (event) {
      case BallotPromised(var decree, var ballot)
          when promised.isEmpty() || ballot.compareTo(promised.get()) > 0 ->
          new Acceptor(Optional.of(ballot), accepted, chosen);
      case ProposalAccepted(var decree, var proposal)
          when promisedBeyond(proposal.ballot()).isEmpty() && !hasAcceptedIn(proposal.ballot()) ->
          new Acceptor(Optional.of(proposal.ballot()), Optional.of(proposal), chosen);
      case ValueLearned(var decree, var value) when chosen.isEmpty() ->
          new Acceptor(promised, accepted, Optional.of(value));
      default -> throw new IllegalStateException(event + " cannot follow " + this);
    };
  }

  boolean hasAcceptedIn(Ballot ballot) {
    return accepted.map(Proposal::ballot).filter(ballot::equals).isPresent();
  }
}
