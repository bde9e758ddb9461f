package dev.troupe.scenarios.fencing;

import static dev.troupe.demos.invoicing.InvoicingJob.GROUP;

import dev.troupe.demos.invoicing.LedgerRole;
import dev.troupe.harness.recording.Marks;
import dev.troupe.node.Roles;
import dev.troupe.scenarios.fencing.checkers.EveryInvoiceOnce;
import dev.troupe.scenarios.fencing.checkers.NothingAcknowledgedIsLost;
import dev.troupe.scenarios.fencing.checkers.OneWriterPerGeneration;
import dev.troupe.scenarios.stage.FixedRateClients;
import dev.troupe.scenarios.stage.Job;

/**
 * The nightly job: one Raft group elects the leader, which books invoices in a ledger that is
 * replicated by a second group.
 */
public final class Invoicing {

  private Invoicing() {}

  /** Each node is a member of both groups. */
  public static Job job() {
    return new Job("invoicing", InvoicingClients::new)
        .settings(FixedRateClients.SETTINGS)
        .group(GROUP)
        .hosting("contender", "ledger")
        .nodeSetting("troupe.replicated-log.voters", nodes -> nodes)
        .twin(
            "fencing",
            "the ledger does not check fencing tokens",
            Roles.standard().with("ledger", new LedgerRole(OpenGate.lowered())))
        .checkedBy(
            new EveryInvoiceOnce(), new OneWriterPerGeneration(), new NothingAcknowledgedIsLost())
        .reached("second-generation-elected", run -> new RunStatistics(run).elections())
        .reached("stale-write-attempted", run -> new RunStatistics(run).staleWrites())
        .reached("leader-paused", run -> new RunStatistics(run).leadersPaused())
        .reached("leaders-overlapped", run -> new RunStatistics(run).overlappingLeaders())
        .reached("node-crashed", run -> new RunStatistics(run).crashes())
        .reached("crashed-mid-write", run -> new RunStatistics(run).crashesMidWrite())
        .tracePoints(
            "batch-half-sent",
            "batch-started",
            "batch-sent",
            "candidate",
            "leader-elected",
            "stepped-down",
            "token-raised",
            "write-accepted",
            "write-refused")
        .figures(run -> new RunStatistics(run).figures())
        .marks(
            Marks.GENERAL
                .line("batch begun", "batch-started")
                .unlisted("batch-half-sent", "batch-sent")
                .written("invoice"));
  }
}
