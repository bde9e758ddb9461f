package dev.troupe.node.orders.service;

import dev.troupe.node.orders.service.Service.Entry;
import dev.troupe.node.orders.service.Service.Level;
import dev.troupe.node.orders.service.Service.Step;
import dev.troupe.transactions.saga.Facts;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.DoubleSupplier;

/**
 * The business rules of one service. It sees only new requests, never duplicates or compensated
 * steps. Mutable; its state is a function of the ledger entries.
 */
public interface Business {

  /**
   * Returns the name of the participant, which is also used for its ledger and its persistence id.
   */
  String name();

  /** Looks up an action by name; empty if it is unknown. */
  Optional<Deed> deed(String what);

  /**
   * Decides on an action that this step has not performed yet. Changes nothing.
   *
   * @param draw supplies random numbers from 0 to 1
   * @throws IllegalArgumentException if data is missing; the action is then refused
   */
  Verdict judge(Deed deed, Step step, Facts facts, Instant now, DoubleSupplier draw);

  /** Applies a ledger entry, so that later decisions take it into account. */
  void apply(Entry entry);

  /** Returns the quantities that the service tracks, if any. */
  default List<Level> levels() {
    return List.of();
  }

  /**
   * An action.
   *
   * @param kind of its ledger entry
   * @param undoes whether it compensates another action of the same step
   */
  record Deed(String kind, boolean undoes) {}

  sealed interface Verdict {
    /** Perform it now. */
    record Yes() implements Verdict {}

    /** Refuse this request. */
    record No(String reason) implements Verdict {}

    /** Start it now, and finish it after this time. */
    record Later(Duration takes) implements Verdict {}
  }
}
