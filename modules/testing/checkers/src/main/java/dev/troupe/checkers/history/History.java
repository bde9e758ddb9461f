package dev.troupe.checkers.history;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;

/**
 * The requests and responses of all clients, in one total order. Immutable.
 *
 * <p>In every history, indices count up from 0, time never decreases, a process has at most one
 * pending call, and a completion belongs to its process's pending invocation. Only in a {@link
 * #part} can the indices have gaps.
 */
public final class History {
  private final List<Operation> operations;
  private final List<Call> calls;

  /**
   * Creates a history from operations in their order.
   *
   * @throws HistoryException if they violate one of the rules above; the message names the
   *     operation
   */
  public History(List<Operation> operations) {
    this.operations = List.copyOf(operations);
    Pairing pairing = new Pairing();
    this.operations.forEach(pairing::accept);
    this.calls = pairing.calls();
  }

  /** Trusts that the operations are valid and match the calls. Neither list may change later. */
  History(List<Operation> operations, List<Call> calls) {
    this.operations = Collections.unmodifiableList(operations);
    this.calls = calls;
  }

  /**
   * Returns a history of only the given calls, such as those to one of several objects. The
   * operations keep their original indices.
   *
   * @param calls in invocation order
   */
  public static History part(List<Call> calls) {
    List<Operation> operations = new ArrayList<>();
    for (Call call : calls) {
      operations.add(call.invocation());
      call.completion().ifPresent(operations::add);
    }
    operations.sort(Comparator.comparingLong(Operation::index));
    return new History(operations, List.copyOf(calls));
  }

  /** Returns all operations, in order. */
  public List<Operation> operations() {
    return operations;
  }

  /** Returns all calls, in invocation order. */
  public List<Call> calls() {
    return calls;
  }

  /** Returns the calls of one function, in invocation order. */
  public List<Call> calls(String function) {
    return calls.stream().filter(call -> call.function().equals(function)).toList();
  }

  @Override
  public String toString() {
    return "History of %d operations, %d calls".formatted(operations.size(), calls.size());
  }
}
