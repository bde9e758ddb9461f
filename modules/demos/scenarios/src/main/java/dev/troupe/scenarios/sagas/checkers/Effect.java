package dev.troupe.scenarios.sagas.checkers;

import dev.troupe.checkers.form.Fields;
import java.util.Locale;

/**
 * An effect that stock, payments or shipping applied for an order.
 *
 * @param item empty for money
 * @param amount pieces, or cents
 */
record Effect(Kind kind, String order, String item, long amount) {

  enum Kind {
    RESERVED,
    RELEASED,
    CHARGED,
    REFUNDED,
    SHIPPED;

    boolean ofPieces() {
      return this != CHARGED && this != REFUNDED;
    }

    String label() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  static Effect of(Fields fields) {
    Kind kind = fields.constant("kind", Kind.class);
    return new Effect(kind, fields.text("order"), fields.text("item"), fields.number("amount"));
  }
}
