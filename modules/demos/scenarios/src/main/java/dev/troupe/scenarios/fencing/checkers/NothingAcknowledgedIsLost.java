package dev.troupe.scenarios.fencing.checkers;

import dev.troupe.checkers.CheckResult;
import dev.troupe.checkers.form.NamedChecker;
import dev.troupe.checkers.history.History;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * Checks durability: an acknowledged invoice is due or booked in every later read of the ledger. It
 * may be booked late or twice, but must not be missing from even one read.
 *
 * <p>Unknown without a read or an acknowledgement, or if no read followed some acknowledgement.
 */
public final class NothingAcknowledgedIsLost extends NamedChecker {

  @Override
  public CheckResult check(History history) {
    InvoicingHistory invoicing = InvoicingHistory.of(history);
    List<Submission> acknowledged = invoicing.acknowledged();
    if (acknowledged.isEmpty()) {
      return unknown("nothing to check: no submission was acknowledged");
    }
    if (invoicing.reads().isEmpty()) {
      return unknown("nothing to check: the ledger was never read");
    }
    Set<String> lost = new LinkedHashSet<>();
    var findings = findings();
    Set<Long> seen = new LinkedHashSet<>();
    for (LedgerRead read : invoicing.reads()) {
      Set<String> present = present(read);
      for (Submission submission : acknowledged) {
        if (!submission.call().endedBefore(read.call())) {
          continue;
        }
        seen.add(submission.call().endIndex());
        if (!present.contains(submission.invoice()) && lost.add(submission.invoice())) {
          findings.add(
              "%s acknowledged by operation %d, missing in the ledger read by operation %d",
              submission.invoice(), submission.call().endIndex(), read.call().endIndex());
        }
      }
    }
    int unseen = acknowledged.size() - seen.size();
    int reads = invoicing.reads().size();
    long invoices = acknowledged.stream().map(Submission::invoice).distinct().count();
    return findings
        .ifBroken(
            "%d of %d acknowledged invoices were lost: neither due nor booked",
            findings.count(), invoices)
        .unknownIf(
            unseen > 0,
            "%d acknowledged after the last ledger read was invoked: read again at the end",
            unseen)
        .elseHolds(
            seen.size(),
            "%d acknowledged, all there in %d ledger %s",
            invoices,
            reads,
            reads == 1 ? "read" : "reads");
  }

  private static Set<String> present(LedgerRead read) {
    Set<String> present = new LinkedHashSet<>(read.due());
    read.booked().forEach(entry -> present.add(entry.invoice()));
    return present;
  }
}
