package dev.troupe.consensus.paxos;

import dev.troupe.core.Wire;
import dev.troupe.core.node.NodeId;
import dev.troupe.core.node.ProtocolKey;
import dev.troupe.text.Texts;
import java.util.Optional;
import org.apache.pekko.actor.typed.ActorRef;

/**
 * The protocol of single-decree Paxos, which chooses one permanent value for each name (decree).
 */
public final class Paxos {

  /** The key under which the voters discover each other. */
  public static final ProtocolKey<Command> KEY = new ProtocolKey<>("paxos", Command.class);

  private static final int LONGEST_NAME = 256;
  private static final int LONGEST_VALUE = 64 * 1024;

  private Paxos() {}

  /**
   * A value with its ballot.
   *
   * @param value at most 65,536 characters
   */
  public record Proposal(Ballot ballot, String value) {}

  public sealed interface Command {
    String decree();
  }

  // Client requests

  /**
   * Proposes a value for a decree. It is chosen unless another value has been, or is about to be. A
   * retry is safe. Two clients that propose equal values cannot tell whose was chosen, so include a
   * client id in the value if that matters.
   *
   * @param decree the name, 1 to 256 characters
   * @param value at most 65,536 characters
   */
  public record Propose(String decree, String value, ActorRef<Answer> replyTo)
      implements Command, Wire {

    /**
     * @throws IllegalArgumentException if a string is too long or has an unpaired surrogate
     */
    public Propose {
      named(decree);
      if (value.length() > LONGEST_VALUE) {
        throw new IllegalArgumentException(
            "the value for %s has %d characters: use %d at most"
                .formatted(decree, value.length(), LONGEST_VALUE));
      }
      Texts.whole("value", value);
    }
  }

  /** Asks for the chosen value of a decree, without proposing one. */
  public record Ask(String decree, ActorRef<Answer> replyTo) implements Command, Wire {

    /**
     * @throws IllegalArgumentException if the name is blank, too long or has an unpaired surrogate
     */
    public Ask {
      named(decree);
    }
  }

  /** Requests this node's local state for a decree. */
  public record GetStatus(String decree, ActorRef<Status> replyTo) implements Command, Wire {

    /**
     * @throws IllegalArgumentException as for {@link Ask}
     */
    public GetStatus {
      named(decree);
    }
  }

  private static void named(String decree) {
    if (decree.isBlank() || decree.length() > LONGEST_NAME) {
      throw new IllegalArgumentException(
          "the decree's name has %d characters: use 1 to %d, not all blank"
              .formatted(decree.length(), LONGEST_NAME));
    }
    Texts.whole("the decree's name", decree);
  }

  // Between voters; the names are those of Lamport's "Paxos Made Simple"

  public sealed interface VoterMessage extends Command, Wire {
    NodeId from();
  }

  /** A message from any node to the voters. */
  public sealed interface Request extends VoterMessage {}

  /** A message that others rely on, and therefore accept only from voters. */
  public sealed interface Statement extends VoterMessage {}

  /** Phase 1a. */
  public record Prepare(NodeId from, String decree, Ballot ballot) implements Request {}

  /**
   * Phase 1b: the acceptor will reject all older ballots.
   *
   * @param accepted the newest proposal that it has accepted
   */
  public record Promise(NodeId from, String decree, Ballot ballot, Optional<Proposal> accepted)
      implements Statement {}

  /** Phase 2a. */
  public record Accept(NodeId from, String decree, Proposal proposal) implements Request {}

  /** Phase 2b, and the response to a query. */
  public record Accepted(NodeId from, String decree, Proposal proposal) implements Statement {}

  /**
   * The acceptor has promised a newer ballot.
   *
   * @param ballot the rejected ballot
   * @param promised the newer ballot
   */
  public record Refused(NodeId from, String decree, Ballot ballot, Ballot promised)
      implements Statement {}

  /** Asks an acceptor what it has accepted. */
  public record Query(NodeId from, String decree) implements Request {}

  /** The sender has learned the chosen value. */
  public record Decided(NodeId from, String decree, String value) implements Statement {}

  /** A deadline of this decree may have passed. Only the actor's timer sends this. */
  record Wakeup(String decree) implements Command {}

  // Replies

  public sealed interface Answer extends Wire {
    String decree();
  }

  /** The value that is permanently chosen. It may differ from the proposed one. */
  public record Chosen(String decree, String value) implements Answer {}

  /**
   * No quorum responded in time. A value may have been chosen, and the proposed one may still be.
   */
  public record Unknown(String decree) implements Answer {}

  /**
   * The request was rejected, because this node has reached {@code max-decrees} or {@code
   * max-waiting}.
   */
  public record Overloaded(String decree) implements Answer {}

  /** The phase of a node's proposer. */
  public enum Phase {
    IDLE,
    ASKING,
    BACKING_OFF,
    PREPARING,
    ACCEPTING
  }

  /** A node's local state for a decree. */
  public record Status(
      NodeId node,
      String decree,
      Phase phase,
      Optional<Ballot> promised,
      Optional<Proposal> accepted,
      Optional<String> chosen)
      implements Wire {}

  // Persisted events

  public sealed interface Event extends Wire {
    String decree();
  }

  /**
   * The acceptor rejects older ballots from now on. For its own ballot, this also marks it as used.
   */
  public record BallotPromised(String decree, Ballot ballot) implements Event {}

  /** The acceptor has accepted a proposal, which implies a promise for its ballot. */
  public record ProposalAccepted(String decree, Proposal proposal) implements Event {}

  public record ValueLearned(String decree, String value) implements Event {}
}
