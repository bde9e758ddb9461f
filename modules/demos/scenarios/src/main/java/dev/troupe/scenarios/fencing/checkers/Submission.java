package dev.troupe.scenarios.fencing.checkers;

import dev.troupe.checkers.form.Fields;
import dev.troupe.checkers.history.Call;

/**
 * A client's attempt to have an invoice booked.
 *
 * @param invoice client and sequence, such as {@code c1/17}; a retry reuses it
 */
record Submission(Call call, String invoice, String customer, long cents) {

  static Submission of(Call call) {
    Fields fields = Fields.argument(call);
    return new Submission(
        call, fields.text("invoice"), fields.text("customer"), fields.number("cents"));
  }

  boolean matches(Booked entry) {
    return entry.customer().equals(customer) && entry.cents() == cents;
  }
}
