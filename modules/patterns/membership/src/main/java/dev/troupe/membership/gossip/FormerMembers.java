package dev.troupe.membership.gossip;

import dev.troupe.core.node.NodeId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Predicate;

/**
 * The members from before a restart of which no entry has arrived since. They are contacted in
 * turn, but are not part of the view, so an old disk cannot resurrect a departed member.
 */
final class FormerMembers {
  private static final int ROUNDS_BETWEEN_ATTEMPTS = 10;

  private final List<NodeId> missing = new ArrayList<>();
  private long expiresAt;
  private long rounds;

  void add(List<NodeId> members, long until) {
    missing.addAll(members);
    expiresAt = until;
  }

  List<NodeId> missing() {
    return List.copyOf(missing);
  }

  /** Removes the members that are known again, and all once they have expired. */
  void purge(Predicate<NodeId> isKnown, long now) {
    missing.removeIf(it -> now >= expiresAt || isKnown.test(it));
  }

  /** Returns this round's partners: a full round's while alone, and otherwise occasionally one. */
  List<NodeId> next(boolean isAlone, int fanOut) {
    int occasional = ++rounds % ROUNDS_BETWEEN_ATTEMPTS == 0 ? 1 : 0;
    List<NodeId> partners = missing.stream().limit(isAlone ? fanOut : occasional).toList();
    Collections.rotate(missing, -partners.size());
    return partners;
  }
}
