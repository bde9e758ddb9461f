package dev.troupe.membership.gossip;

import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonValue;
import dev.troupe.core.node.NodeId;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;

/**
 * The gossiped state of one member. The member itself (the origin) is its only writer and numbers
 * its updates by incarnation and version, so any two entries are ordered. The exception is a {@link
 * Status#DOWN} entry, which other members derive from accusations. Every statement thus has a
 * single author who can sign it.
 *
 * @param incarnation the origin's incarnation; it increases at each start and each refutation
 * @param version counts the updates within an incarnation, from 1
 * @param joined the position in the join order, from 1 and with gaps; 0 while {@link
 *     Status#JOINING}. A refutation does not change it
 * @param accusations the origin's accusations of others; in a {@link Status#DOWN} entry, the
 *     accusations against the origin
 * @param signature the origin's signature; {@link Signature#NONE} if members do not sign, and in a
 *     {@link Status#DOWN} entry, whose accusations are signed instead
 */
@JsonFormat(shape = JsonFormat.Shape.ARRAY)
public record Entry(
    NodeId origin,
    long incarnation,
    long version,
    Status status,
    long joined,
    Profile profile,
    List<Accusation> accusations,
    Signature signature) {

  // DOWN supersedes every version of its incarnation, and only a newer incarnation supersedes DOWN.
  // Two DOWN entries with different accusers are equivalent, but are ordered so that the result of
  // a merge does not depend on arrival order.
  private static final Comparator<Entry> BY_AGE =
      Comparator.comparingLong(Entry::incarnation)
          .thenComparing(entry -> entry.status == Status.DOWN)
          .thenComparingLong(Entry::version)
          .thenComparing(entry -> entry.status == Status.DOWN ? entry.accusers() : "");

  public Entry {
    accusations = List.copyOf(accusations);
    signature = Objects.requireNonNullElse(signature, Signature.NONE);
  }

  /** Creates an unsigned entry. */
  public Entry(
      NodeId origin,
      long incarnation,
      long version,
      Status status,
      long joined,
      Profile profile,
      List<Accusation> accusations) {
    this(origin, incarnation, version, status, joined, profile, accusations, Signature.NONE);
  }

  /** Returns the first entry of a starting node. */
  public static Entry joining(NodeId origin, long incarnation, Profile profile) {
    return new Entry(origin, incarnation, 1, Status.JOINING, 0, profile, List.of());
  }

  /**
   * Returns whether this entry supersedes another of the same origin. The order is total, so
   * merging gives the same result regardless of order and duplicates.
   */
  public boolean isNewerThan(Entry other) {
    return BY_AGE.compare(this, other) > 0;
  }

  /** Returns whether this entry is equivalent to another of the same origin. */
  boolean saysTheSameAs(Entry other) {
    boolean bothDown = status == Status.DOWN && other.status == Status.DOWN;
    return bothDown ? incarnation == other.incarnation : equals(other);
  }

  /** Returns whether both entries have the same incarnation, status, position and profile. */
  boolean differsInAccusationsOnly(Entry other) {
    return incarnation == other.incarnation
        && status == other.status
        && joined == other.joined
        && profile.equals(other.profile);
  }

  /** Returns the newer of two entries of the same origin. */
  public Entry merge(Entry other) {
    return other.isNewerThan(this) ? other : this;
  }

  /** Returns the next version, with this status and join position. */
  Entry with(Status newStatus, long place) {
    return new Entry(origin, incarnation, version + 1, newStatus, place, profile, accusations);
  }

  /** Returns the next version, with this profile. */
  Entry with(Profile newProfile) {
    return new Entry(origin, incarnation, version + 1, status, joined, newProfile, accusations);
  }

  /** Returns the next version, with these accusations. */
  Entry accusing(List<Accusation> standing) {
    return new Entry(origin, incarnation, version + 1, status, joined, profile, standing);
  }

  /**
   * Returns a new incarnation, which voids all accusations up to the incarnation {@code accused}.
   */
  Entry refuting(long accused) {
    long next = Math.max(incarnation, accused) + 1;
    return new Entry(origin, next, 1, status, joined, profile, accusations);
  }

  /** Returns the next version, with unchanged content. */
  Entry again() {
    return with(status, joined);
  }

  /** Returns the DOWN entry that this evidence supports. It keeps none of the origin's own data. */
  Entry down(List<Accusation> evidence) {
    return new Entry(origin, incarnation, 0, Status.DOWN, 0, Profile.BLANK, evidence);
  }

  Entry signed(Signature by) {
    return new Entry(origin, incarnation, version, status, joined, profile, accusations, by);
  }

  /** Returns whether the origin accuses this incarnation of the other member. */
  boolean accuses(NodeId other, long ofIncarnation) {
    for (Accusation accusation : accusations) {
      if (accusation.accused().equals(other) && accusation.incarnation() == ofIncarnation) {
        return true;
      }
    }
    return false;
  }

  private String accusers() {
    return accusations.stream().map(accusation -> accusation.accuser().name()).toList().toString();
  }

  /** The wire form, which omits an absent signature. */
  @JsonValue
  List<Object> parts() {
    List<Object> parts =
        List.of(origin, incarnation, version, status, joined, profile, accusations, signature);
    return signature.isNone() ? parts.subList(0, parts.size() - 1) : parts;
  }
}
