package dev.troupe.membership.gossip;

import dev.troupe.core.node.NodeId;
import dev.troupe.membership.gossip.Gossip.PeerMessage;
import dev.troupe.membership.gossip.Gossip.Plain;
import dev.troupe.membership.gossip.Gossip.Sealed;
import java.util.Comparator;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Authenticates outgoing messages and verifies incoming ones, so that an outsider can neither forge
 * nor replay a message. Each message is bound to one receiver and has a sequence number (as in
 * IPsec, RFC 4303 §3.4.3). Numbers restart with each incarnation, so no clock is needed. A member
 * that restarts with a lower incarnation is ignored until it finds its old entry in others' gossip.
 */
final class MessageAuthenticator {

  private record Mark(long incarnation, long number) {}

  private static final Comparator<Mark> ORDER =
      Comparator.comparingLong(Mark::incarnation).thenComparingLong(Mark::number);

  private final NodeId self;
  private final SortedMap<NodeId, Mark> last = new TreeMap<>();
  private Signer signer;
  private long incarnation;
  private long number;

  MessageAuthenticator(NodeId self, Signer signer) {
    this.self = self;
    this.signer = signer;
  }

  void use(Signer other) {
    signer = other;
  }

  /** Sets this member's current incarnation. */
  void rise(long to) {
    incarnation = to;
  }

  /** Returns the number of bytes that the envelope adds. */
  int size() {
    return signer.seals() ? Sizes.SEAL : 0;
  }

  PeerMessage seal(NodeId to, Plain message) {
    if (!signer.seals()) {
      return message;
    }
    number++;
    var open = new Sealed(message, incarnation, number, Signature.NONE);
    return new Sealed(message, incarnation, number, signer.sign(Statement.of(open, to)));
  }

  /** Returns the reason for rejecting the message, or empty if it is authentic and fresh. */
  Optional<Refusal> check(PeerMessage message) {
    return switch (message) {
      case Plain plain -> signer.seals() ? Optional.of(Refusal.UNSIGNED) : Optional.empty();
      case Sealed sealed -> signer.seals() ? check(sealed) : Optional.empty();
    };
  }

  private Optional<Refusal> check(Sealed sealed) {
    var mark = new Mark(sealed.incarnation(), sealed.number());
    Mark known = last.get(sealed.from());
    if (known != null && ORDER.compare(mark, known) <= 0) {
      return Optional.of(Refusal.STALE); // the cheapest check goes first
    }
    Optional<Refusal> refusal =
        signer.check(sealed.from(), Statement.of(sealed, self), sealed.signature());
    if (refusal.isEmpty()) {
      last.put(sealed.from(), mark);
    }
    return refusal;
  }
}
