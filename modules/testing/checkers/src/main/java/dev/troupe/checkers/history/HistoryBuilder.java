package dev.troupe.checkers.history;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.TreeSet;

/**
 * Builds a history from parsed operations, under the rules of {@link Pairing}.
 *
 * <p>It fills in what other tools omit. Indices are renumbered, because lines that are not from
 * clients are skipped. An operation without a time comes one nanosecond after the previous one. A
 * time that decreases, as with the clocks of several threads, is replaced by the previous one: the
 * order of the lines decides. A completion without a function takes that of its invocation. An
 * invocation without a function, whose value is a list of steps, is a transaction.
 */
final class HistoryBuilder {
  private static final String TRANSACTION = "txn";

  private final Format format;
  private final List<Operation> operations = new ArrayList<>();
  private final LineNumbers lines = new LineNumbers();
  private final Pairing rules = new Pairing();
  private final TreeSet<Integer> crashed = new TreeSet<>();
  private final Map<String, String> functions = new LinkedHashMap<>();
  private long lastTime = Long.MIN_VALUE;
  private long lastIndex = -1;
  private int nemesis;
  private int other;
  private long absent;
  private boolean namesProcess;

  HistoryBuilder(Format format) {
    this.format = format;
  }

  /**
   * An operation as parsed. Optional fields are empty if the text omits them.
   *
   * @param time in nanoseconds
   */
  record Parsed(
      OptionalLong index,
      OptionalLong time,
      OptionalInt process,
      Operation.Type type,
      Optional<String> function,
      JsonNode value,
      String error) {}

  /**
   * Adds an operation.
   *
   * @throws HistoryException if a process continues after Jepsen's {@code :info}; Jepsen replaces
   *     such a process, so this would be another kind of history
   */
  void add(Parsed parsed, int line) {
    int process = process(parsed);
    if (parsed.type() == Operation.Type.INVOKE && crashed.contains(process)) {
      throw new HistoryException(
          "process %d invokes %s after its :info, but a crashed process never comes back: give it a new number after each :info"
              .formatted(process, parsed.function().orElse(TRANSACTION)));
    }
    parsed.index().ifPresent(this::count);
    Operation asked = rules.pending(process).orElse(null);
    Operation op =
        new Operation(
            rules.nextIndex(),
            time(parsed),
            process,
            parsed.type(),
            function(parsed, asked),
            value(parsed, asked),
            parsed.error());
    rules.accept(op);
    operations.add(op);
    lines.append(line);
    if (parsed.type() == Operation.Type.UNKNOWN && format != Format.JSON) {
      crashed.add(process);
    }
  }

  /** Skips a line of the nemesis, because faults are not operations of clients. */
  void skipNemesis(OptionalLong index) {
    index.ifPresent(this::count);
    nemesis++;
  }

  /** Skips a line that is not an operation. */
  void skipOther() {
    other++;
  }

  /** Returns the finished history. */
  HistoryFile file() {
    return new HistoryFile(
        new History(operations, rules.calls()), format, lines, nemesis, other, absent);
  }

  private void count(long index) {
    if (index <= lastIndex) {
      throw new HistoryException(
          "index %d after %d: a line is doubled or out of order".formatted(index, lastIndex));
    }
    absent += lastIndex < 0 ? 0 : index - lastIndex - 1;
    lastIndex = index;
  }

  /** Either every operation names its process, or none does and all belong to one process. */
  private int process(Parsed parsed) {
    boolean tells = parsed.process().isPresent();
    if (!operations.isEmpty() && tells != namesProcess) {
      throw new HistoryException(
          "the process is %s, unlike in earlier operations: give a process for every operation, or for none"
              .formatted(tells ? "given" : "missing"));
    }
    namesProcess = tells;
    return parsed.process().orElse(0);
  }

  private long time(Parsed parsed) {
    long next = lastTime == Long.MIN_VALUE ? 0 : lastTime + 1;
    lastTime = Math.max(lastTime, parsed.time().orElse(next));
    return lastTime;
  }

  /** Interns the name, because many operations share few functions. */
  private String function(Parsed parsed, Operation asked) {
    if (parsed.function().isPresent()) {
      return functions.computeIfAbsent(parsed.function().get(), name -> name);
    }
    if (parsed.type().completes() && asked != null) {
      return asked.function();
    }
    if (isTransaction(parsed.value())) {
      return TRANSACTION;
    }
    throw new HistoryException(
        "the operation has no function: 'f' is missing, and the value is not a transaction. Add one, such as :f :write");
  }

  /** Recognizes a list of steps, such as {@code [[:append :x 1] [:r :y nil]]}. */
  private static boolean isTransaction(JsonNode value) {
    return value instanceof ArrayNode steps
        && !steps.isEmpty()
        && steps.valueStream().allMatch(step -> step.path(0).isTextual());
  }

  /** A completion that repeats its invocation's value shares that object. */
  private static JsonNode value(Parsed parsed, Operation asked) {
    return asked != null && asked.value().equals(parsed.value()) ? asked.value() : parsed.value();
  }
}
