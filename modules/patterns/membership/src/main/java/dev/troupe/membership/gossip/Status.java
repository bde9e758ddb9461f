package dev.troupe.membership.gossip;

/** A member's lifecycle status. The member sets all of them itself, except {@link #DOWN}. */
public enum Status {
  /** The member has started and has not joined yet. */
  JOINING,
  UP,
  /** The member is about to leave, and is still running. */
  LEAVING,
  /** The member left gracefully. */
  LEFT,
  /** Other members marked it as failed. The entry contains their accusations. */
  DOWN;

  /** Returns whether the member has left or failed, so that its entry is a tombstone. */
  public boolean isGone() {
    return this == LEFT || this == DOWN;
  }
}
