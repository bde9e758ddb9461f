package dev.troupe.checkers.linear;

import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/**
 * An action of a built-in model: a guard and an effect.
 *
 * @param name what the step does; with the argument, it must determine the other components
 * @param observed evaluated only for a counterexample, since it can be expensive
 */
record Step<S>(
    String name,
    Object argument,
    Predicate<S> guard,
    UnaryOperator<S> effect,
    boolean eager,
    boolean blind,
    Supplier<List<Integer>> observed,
    List<Integer> brings)
    implements Action<S> {

  /** Returns a step that never changes the state, so that the search may take it eagerly. */
  static <S> Step<S> read(String name, Object argument, Predicate<S> guard) {
    return new Step<>(name, argument, guard, state -> state, true, false, List::of, List.of());
  }

  /** Returns a step that every state allows, and that adds these values. */
  static <S> Step<S> update(
      String name, Object argument, UnaryOperator<S> effect, Integer... brings) {
    return new Step<>(name, argument, any -> true, effect, false, false, List::of, List.of(brings));
  }

  /** Returns a step that replaces any state by one that consists of these values. */
  static <S> Step<S> overwrite(List<Integer> values, Supplier<S> state) {
    return new Step<>(
        "overwrite", values, any -> true, old -> state.get(), false, true, List::of, values);
  }

  Step<S> onlyIf(Predicate<S> condition) {
    return new Step<>(name, argument, condition, effect, eager, blind, observed, brings);
  }

  Step<S> eagerly() {
    return new Step<>(name, argument, guard, effect, true, blind, observed, brings);
  }

  Step<S> observing(int value) {
    return observing(() -> List.of(value));
  }

  Step<S> observing(Supplier<List<Integer>> values) {
    return new Step<>(name, argument, guard, effect, eager, blind, values, brings);
  }

  @Override
  public Optional<S> apply(S state) {
    return guard.test(state) ? Optional.of(effect.apply(state)) : Optional.empty();
  }

  @Override
  public List<Integer> observes() {
    return observed.get();
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof Step<?> it && name.equals(it.name) && argument.equals(it.argument);
  }

  @Override
  public int hashCode() {
    return 31 * name.hashCode() + argument.hashCode();
  }
}
