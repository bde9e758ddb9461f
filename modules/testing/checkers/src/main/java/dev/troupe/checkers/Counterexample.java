package dev.troupe.checkers;

import dev.troupe.checkers.history.Call;
import java.util.List;
import java.util.Objects;
import java.util.OptionalInt;

/**
 * A minimal set of calls that shows a violation, to be drawn as a time diagram.
 *
 * @param story one or two sentences that say what cannot be explained, and why
 * @param steps the relevant calls, in invocation order
 * @param arrows the ordering constraints that the argument relies on
 */
public record Counterexample(String story, List<Step> steps, List<Arrow> arrows) {

  /** The part that a call plays in a counterexample. */
  public enum Role {
    /** The call fits an order that a correct system could produce. */
    EXPLAINED,
    /** The call fits no valid order. */
    CULPRIT,
    /** The call is needed to understand the others. */
    CONTEXT
  }

  /**
   * One call of a counterexample.
   *
   * @param text a short description: {@code write x 3}, {@code read x → 1}
   * @param place its position, from 1, in the order that explains the most calls; empty if it has
   *     none
   */
  public record Step(Call call, String text, Role role, OptionalInt place) {
    public Step {
      Objects.requireNonNull(call, "call");
      Objects.requireNonNull(text, "text");
      Objects.requireNonNull(role, "role");
      Objects.requireNonNull(place, "place");
    }
  }

  /**
   * A constraint that one step must precede another.
   *
   * @param from the index of the earlier step in {@link #steps}
   * @param to the index of the later step
   * @param why a short reason: {@code read what it appended}
   */
  public record Arrow(int from, int to, String why) {}

  public Counterexample {
    Objects.requireNonNull(story, "story");
    steps = List.copyOf(steps);
    arrows = List.copyOf(arrows);
    for (Arrow arrow : arrows) {
      Objects.checkIndex(arrow.from(), steps.size());
      Objects.checkIndex(arrow.to(), steps.size());
    }
  }
}
