package dev.troupe.workload;

import dev.troupe.checkers.CheckResult;
import dev.troupe.checkers.Verdict;
import dev.troupe.checkers.form.Findings;
import dev.troupe.checkers.history.History;
import dev.troupe.core.extension.Callbacks;
import dev.troupe.core.trace.TraceEvent;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apiguardian.api.API;

/** What has happened in a run so far, for an expectation to check. Not thread-safe. */
@API(status = API.Status.EXPERIMENTAL)
public final class Run {
  private final Plan<?> plan;
  private final List<String> nodes;
  private final List<Call<?, ?>> calls;
  private final List<Call<?, ?>> audited;
  private final List<TraceEvent> events;
  private final Supplier<History> history;
  private final List<CheckResult> results = new ArrayList<>();
  private Findings findings = new Findings("");
  private Optional<String> summary = Optional.empty();
  private long checks;

  Run(
      Plan<?> plan,
      List<String> nodes,
      List<Call<?, ?>> calls,
      List<Call<?, ?>> audited,
      List<TraceEvent> events,
      Supplier<History> history) {
    this.plan = plan;
    this.nodes = nodes;
    this.calls = calls;
    this.audited = audited;
    this.events = events;
    this.history = history;
  }

  /** Returns the names of the nodes. */
  public List<String> nodes() {
    return nodes;
  }

  /** Returns the clients' calls of an operation, with any outcome, in the order of their ends. */
  public <I, O> List<Call<I, O>> calls(Operation<I, O> operation) {
    return of(operation, calls);
  }

  /** Returns the clients' calls of an operation that have succeeded. */
  public <I, O> List<Call<I, O>> succeeded(Operation<I, O> operation) {
    return calls(operation).stream().filter(it -> it.outcome() == Call.Outcome.SUCCEEDED).toList();
  }

  /**
   * Returns the reads of the latest audit: one for each argument and node, all successful.
   *
   * @throws IllegalArgumentException if the operation was not given to {@link Plan#audit}
   */
  public <I, O> List<Call<I, O>> audited(Operation<I, O> read) {
    if (plan.audits.stream().noneMatch(it -> it.operation() == read)) {
      throw new IllegalArgumentException(
          "the audit does not read '%s': add it with plan.audit".formatted(read));
    }
    return of(read, audited);
  }

  @SuppressWarnings("unchecked") // A call has the types of its operation.
  private static <I, O> List<Call<I, O>> of(Operation<I, O> operation, List<Call<?, ?>> all) {
    return all.stream().filter(it -> it.operation == operation).map(it -> (Call<I, O>) it).toList();
  }

  /**
   * Returns the trace events with these names since the clients began, in order. They include the
   * application's own events, and faults such as {@code crashed} and {@code paused}.
   */
  public List<TraceEvent> events(String... names) {
    return events.stream()
        .filter(it -> List.of(names).contains(it.what()))
        .sorted(Comparator.comparingLong(TraceEvent::atMicros))
        .toList();
  }

  /**
   * Returns the calls of these operations, including those of the audit, for a checker such as
   * {@code Linearizability}. Their functions are the names of the operations.
   */
  public History history(Operation<?, ?>... operations) {
    List<String> names = Stream.of(operations).map(Operation::name).toList();
    return History.part(
        history.get().calls().stream().filter(it -> names.contains(it.function())).toList());
  }

  /**
   * Checks one case. If the condition is false, the expectation is broken, and goes on.
   *
   * @param violation says what is wrong, as for {@link String#format}. Name the id or key that it
   *     concerns: the simulation then shows the messages that carried it
   */
  public void check(boolean condition, String violation, Object... values) {
    checks++;
    if (!condition) {
      findings.add(violation, values);
    }
  }

  /** Adopts the verdict of a checker, with its counterexample. */
  public void check(CheckResult result) {
    results.add(result);
  }

  /** Says what this expectation has checked. Unless it is broken, the report shows that text. */
  public void summarize(String checked) {
    summary = Optional.of(checked);
  }

  CheckResult evaluate(Plan.Expectation expectation) {
    findings = new Findings(expectation.name());
    summary = Optional.empty();
    checks = 0;
    results.clear();
    try {
      expectation.check().accept(this);
    } catch (RuntimeException | AssertionError e) {
      findings.add(
          (Callbacks.isAssertion(e) ? "" : "the expectation threw ") + Defects.describe(e));
    }
    if (checks > 0 || findings.count() > 0 || results.isEmpty()) {
      results.addFirst(ofChecks());
    }
    CheckResult worst = results.stream().max(Comparator.comparingInt(Run::severity)).orElseThrow();
    return new CheckResult(
        expectation.name(),
        worst.verdict(),
        worst.verdict() == Verdict.HOLDS ? summary.orElse(worst.detail()) : worst.detail(),
        worst.evidence().stream().distinct().toList(),
        worst.counterexample());
  }

  private CheckResult ofChecks() {
    if (findings.count() > 1) {
      findings.ifBroken("%d of %d checks failed", findings.count(), checks);
    }
    String passed = checks == 1 ? "1 check passed" : checks + " checks passed";
    return findings
        .unknownIf(
            checks == 0, "it has checked nothing: " + summary.orElse("run.check was never called"))
        .elseHolds(checks, passed);
  }

  private static int severity(CheckResult result) {
    return switch (result.verdict()) {
      case HOLDS -> 0;
      case UNKNOWN -> 1;
      case BROKEN -> 2;
    };
  }
}
