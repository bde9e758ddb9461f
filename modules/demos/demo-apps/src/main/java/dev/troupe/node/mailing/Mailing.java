package dev.troupe.node.mailing;

import dev.troupe.consensus.replicatedlog.ReplicatedLog.Leadership;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Reply;

/** The protocol of the nightly mailing. All messages are local to the node. */
public final class Mailing {

  /** The group that elects the sender, and whose log records the claims. */
  public static final String GROUP = "mailing";

  private Mailing() {}

  public sealed interface Command {}

  /** The leadership as this node's member sees it. */
  record LeadershipSeen(Leadership leadership) implements Command {}

  /** The group's reply to a claim. */
  record Answered(Reply reply) implements Command {}

  /** Time for the next customer. */
  record Next() implements Command {}
}
