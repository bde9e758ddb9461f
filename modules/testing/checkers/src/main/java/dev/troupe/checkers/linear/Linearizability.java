package dev.troupe.checkers.linear;

import dev.troupe.checkers.CheckResult;
import dev.troupe.checkers.Checker;
import dev.troupe.checkers.Counterexample;
import dev.troupe.checkers.form.Values;
import dev.troupe.checkers.history.Call;
import dev.troupe.checkers.history.History;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongSupplier;

/**
 * Checks that each call appears to take effect atomically at some point between its invocation and
 * its completion, with the response that the model prescribes (Herlihy and Wing, 1990).
 *
 * <p>A failed call has no effect. A call that is pending or has an unknown outcome may take effect
 * at any time after its invocation, or never; if it is a read, it is ignored. Keys are checked
 * separately, and the worst verdict counts. The verdict is unknown if no call definitely took
 * effect, or if a limit was reached, which the detail then names. A broken verdict includes a
 * counterexample for the first broken key.
 *
 * <p>The algorithm follows Wing and Gong (1993) and Lowe (2017).
 */
public final class Linearizability implements Checker {

  private final Model<?> model;
  private final Limits limits;
  private final LongSupplier clock;

  /** Creates a checker with {@link Limits#DEFAULT} but no time limit. */
  public Linearizability(Model<?> model) {
    this(model, Limits.DEFAULT, () -> 0);
  }

  /**
   * Creates a checker with the given limits.
   *
   * @param clock monotonic nanoseconds
   */
  public Linearizability(Model<?> model, Limits limits, LongSupplier clock) {
    this.model = model;
    this.limits = limits;
    this.clock = clock;
  }

  /** Returns {@code linearizable-} followed by the model's name. */
  @Override
  public String name() {
    return "linearizable-" + model.name();
  }

  @Override
  public CheckResult check(History history) {
    List<Call> calls = history.calls().stream().filter(Values::possible).toList();
    List<Links.Part> parts = Links.parts(calls, model);
    long deadline = clock.getAsLong() + limits.time().toNanos();
    Verdicts verdicts = new Verdicts(name(), overlaps(parts));
    parts.forEach(part -> checkPart(part, new Transitions<>(model), deadline, verdicts));
    return verdicts.result();
  }

  private void checkPart(
      Links.Part part, Transitions<?> transitions, long deadline, Verdicts verdicts) {
    String key = part.name();
    List<Attempt> attempts = new ArrayList<>();
    for (Call recorded : part.calls()) {
      KeyedCall call = KeyedCall.of(part.key(), recorded);
      transitions.kind(call.bare()).ifPresent(kind -> attempts.add(Attempt.of(call, kind)));
    }
    int known = (int) attempts.stream().filter(Attempt::known).count();
    Budget budget = new Budget(limits.steps(), limits.bytes(), deadline, clock);
    switch (new Search(attempts, transitions, budget).run()) {
      case Finding.Explained explained -> verdicts.holds(known);
      case Finding.GaveUp gaveUp -> verdicts.gaveUp(key, gaveUp, known);
      case Finding.Unexplained none ->
          verdicts.broken(
              key,
              none.culprit(),
              verdicts.isBroken()
                  ? Optional.empty()
                  : Optional.of(counterexample(attempts, none.culprit(), transitions, budget)));
    }
  }

  private static Counterexample counterexample(
      List<Attempt> attempts, Attempt culprit, Transitions<?> transitions, Budget budget) {
    List<Attempt> few = new Reduction(attempts, culprit, transitions, budget).minimize();
    // This terminates: at worst it repeats the search just completed, over fewer calls.
    Search again = new Search(few, transitions, Budget.unlimited());
    return switch (again.run()) {
      case Finding.Unexplained(var last, var longest) ->
          new Explanation(transitions, few, last, longest, again.statesThere()).counterexample();
      case Finding.Explained explained ->
          throw new IllegalStateException(
              "checker bug: the reduced counterexample is linearizable");
      case Finding.GaveUp gaveUp ->
          throw new IllegalStateException("checker bug: a search without limits gave up");
    };
  }

  private static Overlaps overlaps(List<Links.Part> parts) {
    Map<String, List<Call>> calls = new LinkedHashMap<>();
    parts.forEach(part -> calls.put(part.name(), part.calls()));
    return Overlaps.of(calls);
  }
}
