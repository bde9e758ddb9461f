package dev.troupe.workload;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import org.apiguardian.api.API;

/**
 * Collects the operations, clients and expectations of a {@link Workload}. Not thread-safe.
 *
 * <p>Only the function of an operation runs on a node. Everything else runs with the clients, one
 * callback at a time. Arguments and results travel as JSON, so use strings, numbers and records.
 * Wrap a collection in a record.
 *
 * @param <A> the object that {@link Workload#start} returns
 */
@API(status = API.Status.EXPERIMENTAL)
public final class Plan<A> {
  record Handler<A, I>(
      Operation<I, ?> operation, BiFunction<A, I, ? extends CompletionStage<?>> function) {}

  record Audit<I>(Operation<I, ?> operation, Function<Run, Collection<I>> arguments) {}

  record Expectation(String name, Consumer<Run> check, boolean isEventual) {}

  final Map<String, Handler<A, ?>> handlers = new LinkedHashMap<>();
  final List<Function<Client, CompletionStage<?>>> turns = new ArrayList<>();
  final List<Audit<?>> audits = new ArrayList<>();
  final Map<String, Expectation> expectations = new LinkedHashMap<>();
  final List<Class<? extends Throwable>> allowedFailures = new ArrayList<>();
  Optional<String> schema = Optional.empty();

  Plan() {}

  /**
   * Declares a request with an argument and a result. If its stage fails with a {@code
   * RejectedException}, the call counts as rejected. After any other failure its outcome is
   * unknown. Any other exception that your own code throws, in the function or in its stage, also
   * fails the run, unless it is a timeout or {@linkplain #allowFailure allowed}.
   *
   * @param name letters, digits and dashes; unique among the operations
   * @param function runs on the called node, on any thread, and must not block
   */
  public <I, O> Operation<I, O> operation(
      String name,
      Class<I> argument,
      Class<O> result,
      BiFunction<A, I, ? extends CompletionStage<? extends O>> function) {
    return add(new Operation<>(name, argument, result), function);
  }

  /** Declares a request whose result is not needed. It succeeds when its stage does. */
  public <I> Operation<I, Void> operation(
      String name, Class<I> argument, BiFunction<A, I, ? extends CompletionStage<?>> function) {
    return add(new Operation<>(name, argument, Void.class), function);
  }

  /** Declares a request without an argument. */
  public <O> Operation<Void, O> query(
      String name, Class<O> result, Function<A, ? extends CompletionStage<? extends O>> function) {
    return add(new Operation<>(name, Void.class, result), (app, none) -> function.apply(app));
  }

  private <I, O> Operation<I, O> add(
      Operation<I, O> operation, BiFunction<A, I, ? extends CompletionStage<?>> function) {
    requireNew("operation", operation.name(), handlers);
    Payloads.requireComplete(operation.argument);
    Payloads.requireComplete(operation.result);
    handlers.put(operation.name(), new Handler<>(operation, function));
    return operation;
  }

  /**
   * Adds what a client does in one turn. Turns begin at the script's {@code rate}. If you add
   * several kinds of turns, each turn chooses one at random.
   *
   * @param turn makes one call or a chain of calls. The client is busy until its stage completes
   */
  public void clients(Function<Client, CompletionStage<?>> turn) {
    turns.add(turn);
  }

  /**
   * Adds reads to the audit. After the last fault, the audit makes each of them on every node, and
   * retries it until it succeeds. {@link Run#audited} has the results. The audit also runs before
   * the clients begin, to wait until the application serves.
   *
   * @param read must have no effect
   * @param arguments returns what to read, such as all keys that the clients have used so far
   */
  public <I> void audit(Operation<I, ?> read, Function<Run, Collection<I>> arguments) {
    audits.add(new Audit<>(read, arguments));
  }

  /** Adds a query to the audit; see {@link #audit(Operation, Function)}. */
  public void audit(Operation<Void, ?> query) {
    audit(query, run -> Collections.singletonList(null));
  }

  /**
   * Adds an expectation, which is evaluated after the audit. It is broken if one of its {@linkplain
   * Run#check checks} is false or an assertion fails, and inconclusive if it makes no check.
   *
   * @param name its name in scripts and reports: letters, digits and dashes
   */
  public void expect(String name, Consumer<Run> check) {
    add(new Expectation(name, check, false));
  }

  /**
   * Adds an expectation that may take time to become true, such as that all replicas agree. The
   * audit is repeated while it is broken, for at most the script's {@code settle} time.
   */
  public void expectEventually(String name, Consumer<Run> check) {
    add(new Expectation(name, check, true));
  }

  private void add(Expectation expectation) {
    requireNew("expectation", expectation.name(), expectations);
    expectations.put(expectation.name(), expectation);
  }

  /**
   * Lets this exception stop an actor or end a call, without breaking {@code no-exceptions}. A pass
   * still requires that calls stop failing after the faults.
   */
  public void allowFailure(Class<? extends Throwable> type) {
    allowedFailures.add(type);
  }

  /**
   * Gives the nodes a database outside the cluster, which no fault of a script affects. A fake
   * provider can record its effects there. The setting {@code troupe.scenario.database} has its
   * JDBC URL. It is H2, which must be on the class path.
   *
   * @param schema the resource on the class path whose SQL creates the tables
   */
  public void sharedDatabase(String schema) {
    this.schema = Optional.of(schema);
  }

  private static void requireNew(String what, String name, Map<String, ?> taken) {
    if (!name.matches("[A-Za-z0-9][A-Za-z0-9_-]*") || taken.containsKey(name)) {
      throw new IllegalArgumentException(
          "invalid name '%s': give each %s its own name of letters, digits and dashes"
              .formatted(name, what));
    }
  }
}
