package dev.troupe.checkers.linear;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.NullNode;
import dev.troupe.checkers.Counterexample;
import dev.troupe.checkers.Counterexample.Role;
import dev.troupe.checkers.Counterexample.Step;
import dev.troupe.checkers.form.Keys;
import dev.troupe.checkers.form.Values;
import dev.troupe.checkers.history.Call;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Collectors;

/**
 * Explains, in words and with few calls, why a history is not linearizable.
 *
 * @param calls the minimized history
 * @param longest its longest partial order
 * @param statesLeft the states in which the longest partial orders end
 */
record Explanation(
    Transitions<?> transitions,
    List<Attempt> calls,
    Attempt culprit,
    List<Attempt> longest,
    List<Integer> statesLeft) {
  private static final int MAX_STATES = 3;

  Counterexample counterexample() {
    Map<Attempt, Integer> places = new IdentityHashMap<>();
    longest.forEach(attempt -> places.put(attempt, places.size() + 1));
    List<Step> steps = new ArrayList<>();
    for (Attempt attempt : calls) {
      int place = places.getOrDefault(attempt, 0);
      Role role =
          attempt.equals(culprit) ? Role.CULPRIT : place > 0 ? Role.EXPLAINED : Role.CONTEXT;
      steps.add(
          new Step(
              attempt.call().recorded(),
              text(attempt),
              role,
              place > 0 ? OptionalInt.of(place) : OptionalInt.empty()));
    }
    return new Counterexample(story(), steps, List.of());
  }

  private String story() {
    return reason() + ". " + whatIsLeft();
  }

  private String reason() {
    for (int value : transitions.action(culprit.kind()).observes()) {
      if (value == Numbering.NOTHING) {
        continue;
      }
      List<Attempt> origins = calls.stream().filter(a -> brings(a, value)).toList();
      if (origins.isEmpty()) {
        return "%s, but nothing had brought %s".formatted(who(culprit), shown(value));
      }
      Optional<Attempt> later = overwrites(origins);
      if (later.isPresent()) {
        return "%s began after %s had ended, and nothing brought %s afterwards"
            .formatted(who(culprit), who(later.get()), shown(value));
      }
    }
    return "No order of these calls explains " + who(culprit);
  }

  /** Returns a call between the origins and the culprit that overwrites the whole state. */
  private Optional<Attempt> overwrites(List<Attempt> origins) {
    return calls.stream()
        .filter(a -> a.ended() < culprit.invoked())
        .filter(a -> !origins.contains(a))
        .filter(a -> origins.stream().allMatch(origin -> origin.ended() < a.invoked()))
        .filter(a -> origins.stream().allMatch(origin -> forgets(a, origin)))
        .filter(a -> !transitions.action(a.kind()).brings().isEmpty())
        .findFirst();
  }

  private boolean forgets(Attempt later, Attempt origin) {
    int with = transitions.after(Transitions.INITIAL, origin.kind());
    int without = transitions.after(Transitions.INITIAL, later.kind());
    return with != Transitions.REFUSED
        && without != Transitions.REFUSED
        && transitions.after(with, later.kind()) == without;
  }

  private boolean brings(Attempt attempt, int value) {
    return !attempt.equals(culprit) && transitions.action(attempt.kind()).brings().contains(value);
  }

  private String whatIsLeft() {
    String states =
        statesLeft.stream()
            .limit(MAX_STATES)
            .map(transitions::show)
            .collect(Collectors.joining(" or "));
    String more =
        statesLeft.size() > MAX_STATES
            ? " or %d more".formatted(statesLeft.size() - MAX_STATES)
            : "";
    return calls.size() == 1
        ? "At first there is " + states + "."
        : "Whatever the order of the others, they leave " + states + more + ".";
  }

  private String shown(int value) {
    return transitions.showValue(value);
  }

  private String who(Attempt attempt) {
    return "%s by process %d"
        .formatted(text(attempt), attempt.call().recorded().invocation().process());
  }

  private String text(Attempt attempt) {
    Call call = attempt.call().bare();
    StringBuilder text = new StringBuilder(call.function());
    if (!attempt.call().key().isEmpty()) {
      text.append(' ').append(attempt.call().key());
    }
    boolean reads = transitions.action(attempt.kind()).eager();
    JsonNode answer = Answers.of(call).orElse(NullNode.getInstance());
    boolean repeats = !answer.isNull() && Values.key(answer).equals(Values.key(call.argument()));
    if (!call.argument().isNull() && !(reads && repeats)) {
      text.append(' ').append(Keys.shown(call.argument()));
    }
    if (!attempt.known()) {
      return text.append(" → ?").toString();
    }
    return reads || !answer.isNull() && !repeats
        ? text.append(" → ").append(Keys.shown(answer)).toString()
        : text.toString();
  }
}
