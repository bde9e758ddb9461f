package dev.troupe.checkers.linear;

import dev.troupe.checkers.history.Call;
import java.util.Optional;

/**
 * Numbers a model's states and actions and caches its transitions, so that each pair of state and
 * action is evaluated once.
 */
final class Transitions<S> {

  static final int INITIAL = 0;

  /** The state does not allow the action. */
  static final int REFUSED = -1;

  private final Model<S> model;
  private final Numbering values = new Numbering();
  private final Interner<Action<S>> actions = new Interner<>();
  private final Interner<S> states = new Interner<>();
  private final LongIntMap next = new LongIntMap();

  Transitions(Model<S> model) {
    this.model = model;
    states.number(model.initial(values));
  }

  /**
   * Returns the number of a call's action; empty if the call neither changes nor reveals anything.
   */
  Optional<Integer> kind(Call call) {
    return model.read(call, values).map(actions::number);
  }

  Action<S> action(int kind) {
    return actions.get(kind);
  }

  int kinds() {
    return actions.size();
  }

  /** Returns the next state, or {@link #REFUSED}. */
  int after(int state, int kind) {
    long edge = (long) state << 32 | kind;
    int known = next.get(edge);
    if (known != LongIntMap.NONE) {
      return known;
    }
    int after = actions.get(kind).apply(states.get(state)).map(states::number).orElse(REFUSED);
    next.put(edge, after);
    return after;
  }

  String show(int state) {
    return model.show(states.get(state), values);
  }

  String showValue(int value) {
    return values.show(value);
  }

  /** Estimates the memory used, assuming 100 bytes per state. */
  long bytes() {
    return next.bytes() + 100L * states.size();
  }
}
