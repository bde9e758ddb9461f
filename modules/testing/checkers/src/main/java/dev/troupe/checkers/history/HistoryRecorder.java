package dev.troupe.checkers.history;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.LongSupplier;

/**
 * Records a history as it happens.
 *
 * <p>A recorder belongs to one thread, so that the order of the lines is the order of the events;
 * it rejects calls from other threads. Each line is passed to the operating system before the
 * method returns, so it survives a killed process but not necessarily a power failure. Calls that
 * are still pending at the end have an unknown outcome.
 */
public final class HistoryRecorder implements AutoCloseable {
  private final String place;
  private final LongSupplier clock;
  private final Writer out;
  private final Pairing rules = new Pairing();
  private final List<Operation> operations = new ArrayList<>();
  private Thread owner;

  /**
   * Starts a history in a file, replacing the file's contents.
   *
   * @param file the file; its folder must exist
   * @param clock monotonic nanoseconds, read once per operation
   * @throws UncheckedIOException if the file cannot be written
   */
  public HistoryRecorder(Path file, LongSupplier clock) {
    this(file.toString(), clock, open(file));
  }

  private HistoryRecorder(String place, LongSupplier clock, Writer out) {
    this.place = place;
    this.clock = Objects.requireNonNull(clock, "clock");
    this.out = out;
  }

  /**
   * Starts a history that is kept only in memory.
   *
   * @param clock monotonic nanoseconds, read once per operation
   */
  public static HistoryRecorder inMemory(LongSupplier clock) {
    return new HistoryRecorder("in memory", clock, null);
  }

  private static Writer open(Path file) {
    try {
      return Files.newBufferedWriter(file);
    } catch (IOException e) {
      throw unwritable(file.toString(), e);
    }
  }

  /** Records an invocation. The process must have no pending call. */
  public Operation invoke(int process, String function, JsonNode value) {
    return append(process, Operation.Type.INVOKE, function, value, "");
  }

  /** Records that the process's pending call succeeded with this result. */
  public Operation ok(int process, JsonNode result) {
    return append(process, Operation.Type.OK, pending(process).function(), result, "");
  }

  /** Records that the process's pending call succeeded, with its argument as the result. */
  public Operation ok(int process) {
    return ok(process, pending(process).value());
  }

  /**
   * Records that the pending call did not take effect and never will. If in doubt, use {@link
   * #unknown}.
   */
  public Operation fail(int process, String error) {
    return end(process, Operation.Type.FAIL, error);
  }

  /**
   * Records that the pending call may or may not take effect, as after a timeout or a lost
   * connection.
   */
  public Operation unknown(int process, String error) {
    return end(process, Operation.Type.UNKNOWN, error);
  }

  /** Returns the history recorded so far. */
  public History history() {
    return new History(operations);
  }

  /** Closes the file. Idempotent. */
  @Override
  public void close() {
    if (out == null) {
      return;
    }
    try {
      out.close();
    } catch (IOException e) {
      throw unwritable(place, e);
    }
  }

  private Operation end(int process, Operation.Type type, String error) {
    Operation asked = pending(process);
    return append(process, type, asked.function(), asked.value(), error);
  }

  private Operation pending(int process) {
    return rules
        .pending(process)
        .orElseThrow(
            () ->
                new HistoryException(
                    "process %d has nothing pending to complete: record the invocation first, and do not record a late answer to a call that was already completed as unknown"
                        .formatted(process)));
  }

  private Operation append(
      int process, Operation.Type type, String function, JsonNode value, String error) {
    refuseOtherThreads();
    Operation op =
        new Operation(rules.nextIndex(), clock.getAsLong(), process, type, function, value, error);
    rules.accept(op);
    operations.add(op);
    if (out != null) {
      write(op);
    }
    return op;
  }

  private void write(Operation op) {
    try {
      out.write(JsonLine.write(op));
      out.write('\n');
      out.flush();
    } catch (IOException e) {
      throw unwritable(place, e);
    }
  }

  private void refuseOtherThreads() {
    Thread current = Thread.currentThread();
    if (owner == null) {
      owner = current;
    } else if (owner != current) {
      throw new IllegalStateException(
          "the history %s belongs to thread '%s', not to '%s': record from one event loop"
              .formatted(place, owner.getName(), current.getName()));
    }
  }

  private static UncheckedIOException unwritable(String place, IOException e) {
    return new UncheckedIOException(
        "the history %s cannot be written: %s. Name a folder that exists, is writable and has free space."
            .formatted(place, e.getMessage()),
        e);
  }
}
