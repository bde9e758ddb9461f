package dev.troupe.checkers.form;

import dev.troupe.checkers.Counterexample;
import dev.troupe.checkers.Counterexample.Arrow;
import dev.troupe.checkers.Counterexample.Role;
import dev.troupe.checkers.Counterexample.Step;
import dev.troupe.checkers.history.Call;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.TreeMap;

/** Builds a counterexample. Calls may be added in any order and repeatedly; each is drawn once. */
public final class Sketch {
  private record Line(Call from, Call to, String why) {}

  private final TreeMap<Long, Step> steps = new TreeMap<>();
  private final List<Line> lines = new ArrayList<>();

  /** Adds calls that a correct system could not have produced. */
  public Sketch culprit(Call... calls) {
    return add(Role.CULPRIT, calls);
  }

  /** Adds calls that explain the violation. */
  public Sketch context(Call... calls) {
    return add(Role.CONTEXT, calls);
  }

  /** Adds both calls, and an arrow saying that the first must precede the second. */
  public Sketch arrow(Call from, Call to, String why) {
    context(from, to);
    lines.add(new Line(from, to, why));
    return this;
  }

  public Counterexample draw(String story) {
    List<Long> order = new ArrayList<>(steps.keySet());
    List<Arrow> arrows = new ArrayList<>();
    for (Line line : lines) {
      arrows.add(
          new Arrow(
              order.indexOf(line.from().invocation().index()),
              order.indexOf(line.to().invocation().index()),
              line.why()));
    }
    return new Counterexample(story, new ArrayList<>(steps.values()), arrows);
  }

  private Sketch add(Role role, Call... calls) {
    for (Call call : calls) {
      Step step = new Step(call, Values.text(call), role, OptionalInt.empty());
      steps.merge(
          call.invocation().index(), step, (old, now) -> old.role() == Role.CULPRIT ? old : now);
    }
    return this;
  }
}
