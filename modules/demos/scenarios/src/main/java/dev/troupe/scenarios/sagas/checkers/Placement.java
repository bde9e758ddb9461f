package dev.troupe.scenarios.sagas.checkers;

import dev.troupe.checkers.form.Fields;
import dev.troupe.checkers.form.Values;
import dev.troupe.checkers.history.Call;

/**
 * A client's attempt to place an order.
 *
 * @param order client and sequence, such as {@code c1/17}; a retry reuses it
 * @param count the quantity
 */
record Placement(Call call, String order, String item, long count) {

  static Placement of(Call call) {
    Fields fields = Fields.argument(call);
    return new Placement(call, fields.text("order"), fields.text("item"), fields.number("count"));
  }

  boolean acknowledged() {
    return Values.ok(call);
  }

  /** Returns whether this attempt can have caused the effect. */
  boolean explains(Effect effect) {
    return Values.possible(call)
        && (!effect.kind().ofPieces() || effect.item().equals(item) && effect.amount() == count);
  }
}
