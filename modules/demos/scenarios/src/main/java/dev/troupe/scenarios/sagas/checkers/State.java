package dev.troupe.scenarios.sagas.checkers;

import dev.troupe.checkers.form.Fields;
import java.util.Locale;

/** The state of an order. */
enum State {
  RUNNING,
  COMPENSATING,
  COMPLETED,
  COMPENSATED,
  PARKED,
  ABANDONED;

  boolean ended() {
    return this != RUNNING && this != COMPENSATING;
  }

  /** Returns whether an operator has to resolve the order. */
  boolean needsOperator() {
    return this == PARKED || this == ABANDONED;
  }

  String label() {
    return name().toLowerCase(Locale.ROOT);
  }

  static State of(Fields fields) {
    return fields.constant("state", State.class);
  }
}
