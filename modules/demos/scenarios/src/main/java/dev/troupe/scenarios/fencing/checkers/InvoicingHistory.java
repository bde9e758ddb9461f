package dev.troupe.scenarios.fencing.checkers;

import dev.troupe.checkers.form.Values;
import dev.troupe.checkers.history.History;
import dev.troupe.checkers.history.Operation.Type;
import java.util.Comparator;
import java.util.List;
import java.util.Map;

/**
 * The parsed history of the invoicing workload.
 *
 * @param attempts the submissions of each invoice, including retries, in invocation order
 * @param reads the successful reads, in completion order
 */
record InvoicingHistory(Map<String, List<Submission>> attempts, List<LedgerRead> reads) {

  static InvoicingHistory of(History history) {
    var submissions = history.calls("submit").stream().map(Submission::of).toList();
    var reads = Values.byCompletion(history, "read-ledger").map(LedgerRead::of).toList();
    return new InvoicingHistory(Values.grouped(submissions, Submission::invoice), reads);
  }

  /** Submissions that were acknowledged, in order of invocation. */
  List<Submission> acknowledged() {
    return attempts.values().stream()
        .flatMap(List::stream)
        .filter(submission -> submission.call().outcome() == Type.OK)
        .sorted(Comparator.comparingLong(s -> s.call().invocation().index()))
        .toList();
  }
}
