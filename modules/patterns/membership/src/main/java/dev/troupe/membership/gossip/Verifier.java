package dev.troupe.membership.gossip;

import dev.troupe.core.node.NodeId;
import dev.troupe.membership.gossip.Gossip.Alive;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * Verifies entries and accusations when each is signed by its author. Relays need not be trusted,
 * because the signature travels with the statement and each receiver verifies it once.
 */
final class Verifier {

  private final GossipSettings settings;
  private Signer signer;

  Verifier(GossipSettings settings, Signer signer) {
    this.settings = settings;
    this.signer = signer;
  }

  void use(Signer other) {
    signer = other;
  }

  boolean signs() {
    return signer.signs();
  }

  Alive sign(Alive mine) {
    return signer.signs() ? mine.signed(signer.sign(Statement.answer(mine))) : mine;
  }

  /**
   * Returns the reason for rejecting an ack that a proxy has forwarded, or empty if it is valid.
   */
  Optional<Refusal> refuse(Alive ack) {
    return signer.check(ack.target(), Statement.answer(ack), ack.signature());
  }

  Entry sign(Entry mine) {
    return signer.signs() ? mine.signed(signer.sign(Statement.of(mine))) : mine;
  }

  Accusation sign(Accusation mine) {
    return signer.signs() ? mine.signed(signer.sign(Statement.of(mine))) : mine;
  }

  /**
   * Returns whether our entry is due to be signed again. A departed member stops renewing, so its
   * old entries can be recognized by their timestamps after its tombstone has expired.
   */
  boolean isToRenew(Entry mine) {
    return signer.signs()
        && signer.today() - mine.signature().at() > settings.tombstoneTime().toMillis() / 4;
  }

  /**
   * Returns the reason for rejecting an entry, or empty if it is valid. Verification is expensive,
   * so call this only for entries that would change the view.
   *
   * @param known our current entry of the same origin
   * @param members our view
   * @param verified the accusations that were already verified
   */
  Optional<Refusal> refuse(
      Entry entry, Optional<Entry> known, View members, Predicate<Accusation> verified) {
    if (!signer.signs()) {
      return Optional.empty();
    }
    return entry.status() == Status.DOWN
        ? refuseVerdict(entry, members, verified)
        : refuseOwn(entry, known, verified);
  }

  private Optional<Refusal> refuseOwn(
      Entry entry, Optional<Entry> known, Predicate<Accusation> verified) {
    if (entry.signature().isNone()) {
      return Optional.of(Refusal.UNSIGNED);
    }
    if (known.isEmpty() && !isFresh(entry.signature())) {
      return Optional.of(Refusal.STALE);
    }
    boolean itsOwn = entry.accusations().stream().allMatch(a -> a.accuser().equals(entry.origin()));
    if (!itsOwn || entry.accusations().size() > Suspicions.MAX_ACCUSED) {
      return Optional.of(Refusal.IMPOSSIBLE);
    }
    return signer
        .check(entry.origin(), Statement.of(entry), entry.signature())
        .or(() -> refuseAny(entry.accusations(), verified));
  }

  /** Checks a DOWN entry, which must consist of sufficient accusations and nothing else. */
  private Optional<Refusal> refuseVerdict(
      Entry verdict, View members, Predicate<Accusation> verified) {
    if (!verdict.equals(verdict.down(verdict.accusations()))) {
      return Optional.of(Refusal.IMPOSSIBLE);
    }
    boolean against = verdict.accusations().stream().allMatch(it -> it.isOf(verdict));
    return against && isEnough(verdict.origin(), verdict.accusations(), members)
        ? refuseAny(verdict.accusations(), verified)
        : Optional.of(Refusal.TOO_FEW_ACCUSERS);
  }

  private Optional<Refusal> refuseAny(
      List<Accusation> accusations, Predicate<Accusation> verified) {
    return accusations.stream().flatMap(it -> check(it, verified).stream()).findFirst();
  }

  private Optional<Refusal> check(Accusation accusation, Predicate<Accusation> verified) {
    return !accusation.signature().isNone() && verified.test(accusation)
        ? Optional.empty()
        : signer.check(accusation.accuser(), Statement.of(accusation), accusation.signature());
  }

  /** Returns whether other members will accept this evidence of a failure too. */
  boolean convinces(NodeId accused, List<Accusation> evidence, View members) {
    return !signer.signs() || isEnough(accused, evidence, members);
  }

  /**
   * Returns whether these signed accusations are enough to fail a member: they must come from
   * {@code accusers} distinct members, or from all other members if there are fewer. Accusers that
   * are not in our view count as other members, and so does this node. Fewer than {@code accusers}
   * colluding members therefore cannot fail a member, however small the view is. The accusations
   * must also be close in time, so that long-withdrawn ones do not add up.
   */
  private boolean isEnough(NodeId accused, List<Accusation> evidence, View members) {
    SortedSet<NodeId> accusers = new TreeSet<>();
    long first = Long.MAX_VALUE;
    long last = Long.MIN_VALUE;
    for (Accusation accusation : evidence) {
      accusers.add(accusation.accuser());
      first = Math.min(first, accusation.signature().at());
      last = Math.max(last, accusation.signature().at());
    }
    long others =
        members.size()
            - (members.find(accused).isPresent() ? 1 : 0)
            + accusers.stream().filter(accuser -> members.find(accuser).isEmpty()).count();
    // Timestamps may be forged, so avoid subtracting them: the difference could overflow.
    long together = settings.accusationWindow().toMillis() + settings.clockTolerance().toMillis();
    return !accusers.isEmpty()
        && !accusers.contains(accused)
        && accusers.size() == evidence.size()
        && accusers.size() >= Math.min(settings.accusers(), others)
        && last - together <= first;
  }

  /** Returns whether the signature is recent enough that no later tombstone can have expired. */
  private boolean isFresh(Signature signature) {
    long tolerance = settings.clockTolerance().toMillis();
    long age = signer.today() - signature.at();
    return age <= settings.tombstoneTime().toMillis() - tolerance && age >= -tolerance;
  }
}
