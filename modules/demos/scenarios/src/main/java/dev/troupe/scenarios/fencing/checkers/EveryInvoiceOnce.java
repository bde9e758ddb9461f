package dev.troupe.scenarios.fencing.checkers;

import dev.troupe.checkers.CheckResult;
import dev.troupe.checkers.form.NamedChecker;
import dev.troupe.checkers.form.Values;
import dev.troupe.checkers.history.Call;
import dev.troupe.checkers.history.History;
import dev.troupe.checkers.once.Once;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Checks that the last read of the ledger shows every invoice the right number of times:
 *
 * <ul>
 *   <li>acknowledged: exactly once;
 *   <li>unknown outcome: at most once;
 *   <li>rejected, or not submitted before the read completed: never.
 * </ul>
 *
 * <p>Customer and amount must match a submission that was not rejected. A retry repeats its
 * invoice, which is acknowledged if any attempt was, and rejected only if all were. Unknown without
 * a read or an acknowledgement, or if an acknowledgement came after the last read was invoked.
 */
public final class EveryInvoiceOnce extends NamedChecker {

  private final Once.Words words =
      new Once.Words(name(), "booked", "submitted", "submission", "invoice", "ledger read");

  @Override
  public CheckResult check(History history) {
    InvoicingHistory invoicing = InvoicingHistory.of(history);
    if (invoicing.reads().isEmpty()) {
      return unknown("nothing to check: the ledger was never read");
    }
    LedgerRead read = invoicing.reads().getLast();
    var entries = Values.grouped(read.booked(), Booked::invoice);
    var booking = new Booking(new LinkedHashSet<>(read.due()));
    return new Once<>(words, booking, invoicing.attempts(), entries, read.call()).result();
  }

  /**
   * Matches bookings with submissions.
   *
   * @param due the invoices that the last read showed as not booked yet
   */
  private record Booking(Set<String> due) implements Once.Workload<Submission, Booked> {
    @Override
    public Call call(Submission attempt) {
      return attempt.call();
    }

    @Override
    public String where(List<Booked> effects) {
      return effects.stream().map(Booked::where).collect(Collectors.joining(", "));
    }

    @Override
    public Optional<String> mismatch(Booked entry, List<Submission> possible) {
      if (possible.stream().anyMatch(s -> s.matches(entry))) {
        return Optional.empty();
      }
      Submission asked = possible.getFirst();
      return Optional.of(
          "booked with %s, %d cents, submitted with %s, %d cents: %s"
              .formatted(
                  entry.customer(), entry.cents(), asked.customer(), asked.cents(), entry.where()));
    }

    @Override
    public String absent(String id) {
      return due.contains(id) ? "still due" : "gone";
    }
  }
}
