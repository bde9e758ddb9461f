package dev.troupe.node.invoicing;

import dev.troupe.consensus.replicatedlog.ReplicatedLog.Leadership;
import dev.troupe.consensus.state.Outcome;
import dev.troupe.coordination.fencing.FencingToken;
import dev.troupe.coordination.fencing.Ledger.LeaderReply;

/** The protocol of the nightly job. All its messages are local. */
public final class Invoicing {

  /** The group that elects the node that runs the job. */
  public static final String GROUP = "jobs";

  private Invoicing() {}

  public sealed interface Command {}

  /** A leadership change from this node's member of the group. */
  record LeadershipSeen(Leadership leadership) implements Command {}

  record LedgerAnswered(Outcome<LeaderReply> outcome) implements Command {}

  /**
   * Every invoice of the batch has a reply.
   *
   * @param stale the number that the ledger rejected because a newer leader exists
   * @param highest the highest token that the ledger reported
   */
  record BatchDone(FencingToken token, int booked, int stale, FencingToken highest)
      implements Command {}

  /** Time to poll for work, or to retry. */
  record Wakeup() implements Command {
    static final String TIMER = "wakeup";
  }
}
