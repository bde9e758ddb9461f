package dev.troupe.cli.check;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.NullNode;
import dev.troupe.checkers.Checker;
import dev.troupe.checkers.laws.Laws;
import dev.troupe.checkers.linear.Limits;
import dev.troupe.checkers.linear.LinearModels;
import dev.troupe.checkers.linear.Linearizability;
import dev.troupe.scenarios.fencing.checkers.EveryInvoiceOnce;
import dev.troupe.scenarios.fencing.checkers.NothingAcknowledgedIsLost;
import dev.troupe.scenarios.fencing.checkers.OneWriterPerGeneration;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** The models that {@code troupe check} supports. */
final class Models {

  /**
   * @param name the name on the command line
   * @param line a one-line description
   * @param functions the functions that it checks, if it ignores others; a linearizability model
   *     rejects them instead
   * @param factory creates its checker from the limits and the initial value
   */
  record Model(String name, String line, Set<String> functions, Factory factory) {

    /** Returns empty if an initial value is given but the model takes none. */
    Optional<Checker> checker(Limits limits, Optional<JsonNode> initial) {
      return factory.of(limits, initial);
    }
  }

  /** Creates a checker. */
  private interface Factory {
    Optional<Checker> of(Limits limits, Optional<JsonNode> initial);
  }

  private static final List<Model> ALL =
      List.of(
          linear("register", "linearizable: read, write; also of [key value]"),
          linear("cas-register", "linearizable: read, write, cas [old new]"),
          linear("registers", "linearizable: txn [[r k v] [w k v]]"),
          linear("map", "linearizable: get, put, append [key value]"),
          linear("queue", "linearizable: enqueue, dequeue"),
          linear("log", "linearizable: append, read of an offset or all"),
          linear("set", "linearizable: add, remove, contains, read"),
          linear("mutex", "linearizable: acquire, release"),
          linear("owned-mutex", "the same, and only the holder releases"),
          law("read-your-writes", "read, write [key value]: own writes are seen", "read", "write"),
          law("monotonic-reads", "a process never reads an older value again", "read", "write"),
          law("monotonic-writes", "a process's writes are applied in its order", "read", "write"),
          law(
              "writes-follow-reads",
              "a write follows the writes its process read",
              "read",
              "write"),
          law("session-guarantees", "these four together", "read", "write"),
          law(
              "convergence",
              "read, write, settle: then all reads agree",
              "read",
              "write",
              "settle"),
          law("bank", "transfer, read: constant total, none below 0", "transfer", "read"),
          law("bank-with-overdraft", "the same, but balances may be below 0", "transfer", "read"),
          law("exactly-once", "request, read: each applied exactly once", "request", "read"),
          law("set-bounds", "add, read: no element lost or invented", "add", "read"),
          law("counter-bounds", "add, read: within the possible bounds", "add", "read"),
          law("read-uncommitted", "txn [[append k v] [r k list]]: no G0", "txn"),
          law("read-committed", "and no G1: no aborted reads, no cyclic flow", "txn"),
          law("snapshot-isolation", "and no G-single: no update is lost", "txn"),
          law("serializable", "and no G2-item: one serial order exists", "txn"),
          law("strong-session-serializable", "and it respects each process's order", "txn"),
          law("strict-serializable", "and it respects real time", "txn"),
          law(
              new EveryInvoiceOnce(),
              "invoices: each booked exactly once",
              "submit",
              "read-ledger"),
          law(
              new OneWriterPerGeneration(),
              "invoices: each generation has one writer",
              "submit",
              "read-ledger"),
          law(
              new NothingAcknowledgedIsLost(),
              "invoices: no read lacks an acknowledged one",
              "submit",
              "read-ledger"));

  private Models() {}

  static Optional<Model> named(String name) {
    return ALL.stream().filter(model -> model.name().equals(name)).findFirst();
  }

  static List<String> names() {
    return ALL.stream().map(Model::name).toList();
  }

  /** Returns one line per model, with its name and description. */
  static List<String> lines() {
    int width = names().stream().mapToInt(String::length).max().orElseThrow();
    return ALL.stream()
        .map(model -> "  %%-%ds  %%s".formatted(width).formatted(model.name(), model.line()))
        .toList();
  }

  /** Returns the models that accept an initial value. */
  static List<String> withInitialValue() {
    return LinearModels.names().stream()
        .filter(name -> LinearModels.named(name, NullNode.getInstance()).isPresent())
        .toList();
  }

  private static Model linear(String name, String line) {
    return new Model(
        name,
        line,
        Set.of(),
        (limits, initial) ->
            initial
                .map(first -> LinearModels.named(name, first))
                .orElseGet(() -> LinearModels.named(name))
                .map(model -> new Linearizability(model, limits, System::nanoTime)));
  }

  private static Model law(String name, String line, String... functions) {
    return law(Laws.named(name).orElseThrow(), line, functions);
  }

  private static Model law(Checker checker, String line, String... functions) {
    return new Model(
        checker.name(),
        line,
        Set.of(functions),
        (limits, initial) -> initial.isPresent() ? Optional.empty() : Optional.of(checker));
  }
}
