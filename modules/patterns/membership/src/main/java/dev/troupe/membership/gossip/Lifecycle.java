package dev.troupe.membership.gossip;

import dev.troupe.core.node.NodeId;
import dev.troupe.membership.gossip.Effect.Depart;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Takes this member from {@code JOINING} to {@code UP}, and from {@code LEAVING} to {@code LEFT}.
 * It also chooses the member's position in the join order, and what to store for a restart.
 */
final class Lifecycle {

  /** The periods for which each step of a departure is gossiped before the next one follows. */
  private static final int PERIODS_LEAVING = 2;

  private static final int PERIODS_LEFT = 3;

  private final GossipSettings settings;
  private final Members members;
  private final FormerMembers former;
  private final EffectBuffer output;
  private final long startedAt;
  private long formerPosition;
  private long statusChangedAt;
  private boolean mayDepart;
  private boolean hasDeparted;

  Lifecycle(
      GossipSettings settings,
      Members members,
      FormerMembers former,
      EffectBuffer output,
      long now) {
    this.settings = settings;
    this.members = members;
    this.former = former;
    this.output = output;
    this.startedAt = now;
  }

  void onRound(long now) {
    former.purge(it -> members.find(it).isPresent(), now);
    long periods = (now - statusChangedAt) / settings.period().toNanos();
    switch (me().status()) {
      case JOINING -> tryToJoin(now);
      case LEAVING -> {
        if (mayDepart && periods >= PERIODS_LEAVING) {
          become(Status.LEFT, me().joined(), now);
        }
      }
      case LEFT -> {
        if (periods >= PERIODS_LEFT && !hasDeparted) {
          hasDeparted = true;
          output.add(new Depart());
        }
      }
      case UP, DOWN -> {}
    }
  }

  private void tryToJoin(long now) {
    // If all contacts are known and none is up, this node is bootstrapping the cluster.
    // The only contact cannot tell: after its restart, the members have yet to call it.
    boolean knowsAllContacts =
        !settings.contacts().equals(List.of(members.self()))
            && settings.contacts().stream().allMatch(it -> view().find(it).isPresent());
    boolean isAnyUp = view().entries().stream().anyMatch(it -> it.status() == Status.UP);
    boolean hasTimedOut = now - startedAt >= settings.aloneAfter().toNanos();
    if (knowsAllContacts || isAnyUp || hasTimedOut) {
      become(Status.UP, position(isAnyUp), now);
    }
  }

  /**
   * Returns this member's position in the join order. If it starts a cluster while others do not
   * respond, they may have one already, with positions that it has never seen. It then counts from
   * its incarnation, which is at least its start time, so as not to displace their leader.
   */
  private long position(boolean isAnyUp) {
    boolean mayBeCutOff =
        !isAnyUp
            && Stream.concat(settings.contacts().stream(), former.missing().stream())
                .anyMatch(it -> view().find(it).isEmpty());
    return mayBeCutOff ? Math.max(nextPosition(), me().incarnation()) : nextPosition();
  }

  /** Returns a position after all known and stored ones, saturating at the maximum. */
  private long nextPosition() {
    long last =
        view().entries().stream().mapToLong(Entry::joined).reduce(formerPosition, Math::max);
    return Math.min(last, Long.MAX_VALUE - 1) + 1;
  }

  void leave(long now) {
    mayDepart = true;
    announceLeaving(now);
  }

  /** The member stays {@code LEAVING} until {@link #leave} is called. */
  void announceLeaving(long now) {
    if (me().status() == Status.UP || me().status() == Status.JOINING) {
      become(Status.LEAVING, me().joined(), now);
    }
  }

  private void become(Status status, long position, long now) {
    members.write(me().with(status, position));
    statusChangedAt = now;
  }

  /** Applies what earlier incarnations have stored. With a slow disk, that is after joining. */
  void recover(Remembered stored, long now) {
    former.add(stored.members(), now + settings.tombstoneTime().toNanos());
    formerPosition = stored.lastPosition();
    if (me().incarnation() <= stored.incarnation()) {
      members.write(me().refuting(stored.incarnation()));
    }
    if (me().status() == Status.UP && me().joined() <= formerPosition) {
      become(Status.UP, nextPosition(), now);
    }
  }

  /**
   * Returns what to store. Failed members count, because this one may be the one that is cut off.
   */
  Remembered remembered() {
    Stream<NodeId> present =
        IntStream.range(0, view().size()).mapToObj(i -> view().get(i).origin());
    Stream<NodeId> lost =
        Stream.concat(members.failed().stream(), former.missing().stream().sorted());
    return new Remembered(
        me().incarnation(),
        Math.max(formerPosition, members.lastPosition()),
        Stream.concat(present, lost)
            .filter(it -> !it.equals(members.self()))
            .distinct()
            .limit(Remembered.MAX_MEMBERS)
            .sorted()
            .toList());
  }

  private Entry me() {
    return members.me();
  }

  private View view() {
    return members.view();
  }
}
