package dev.troupe.scenarios.gossip.checkers;

/** A node's new view of a member, from a time in microseconds. */
record Change(long at, String node, MemberView memberView) {

  @Override
  public String toString() {
    return "%s: %s sees %s".formatted(Times.seconds(at), node, memberView);
  }
}
