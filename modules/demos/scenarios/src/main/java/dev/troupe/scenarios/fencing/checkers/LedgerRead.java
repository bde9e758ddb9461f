package dev.troupe.scenarios.fencing.checkers;

import dev.troupe.checkers.form.Fields;
import dev.troupe.checkers.history.Call;
import java.util.List;

/**
 * The result of one successful read of the ledger.
 *
 * @param due invoices that are stored but not yet booked
 * @param booked the ledger's entries, in order
 */
record LedgerRead(Call call, List<String> due, List<Booked> booked) {

  static LedgerRead of(Call call) {
    Fields fields = Fields.result(call);
    return new LedgerRead(
        call,
        fields.list("due").stream().map(due -> due.text("invoice")).toList(),
        fields.list("booked").stream().map(Booked::of).toList());
  }
}
