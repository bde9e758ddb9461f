package dev.troupe.checkers.linear;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.checkers.history.Call;
import java.util.List;
import java.util.Optional;

/**
 * A set, initially empty: {@code add v}, {@code remove v}, {@code contains v → true | false}, and
 * {@code read → [v …]} in any order. The responses to add and remove are ignored.
 */
record SetModel() implements Model<Cells> {

  sealed interface Step extends Action<Cells> {}

  record Put(int value, boolean in) implements Step {
    @Override
    public Optional<Cells> apply(Cells state) {
      return Optional.of(state.with(value, in ? 1 : 0));
    }

    @Override
    public List<Integer> brings() {
      return in ? List.of(value) : List.of();
    }
  }

  record Contains(int value, boolean in) implements Step {
    @Override
    public Optional<Cells> apply(Cells state) {
      return (state.get(value) == 1) == in ? Optional.of(state) : Optional.empty();
    }

    @Override
    public boolean eager() {
      return true;
    }

    @Override
    public List<Integer> observes() {
      return in ? List.of(value) : List.of();
    }
  }

  record Elements(Cells values) implements Step {
    @Override
    public Optional<Cells> apply(Cells state) {
      return state.equals(values) ? Optional.of(state) : Optional.empty();
    }

    @Override
    public boolean eager() {
      return true;
    }

    @Override
    public List<Integer> observes() {
      return values.places().boxed().toList();
    }
  }

  @Override
  public String name() {
    return "set";
  }

  @Override
  public Cells initial() {
    return Cells.empty();
  }

  @Override
  public Optional<Action<Cells>> read(Call call, Numbering values) {
    return switch (call.function()) {
      case "add" -> Optional.of(new Put(values.of(call.argument()), true));
      case "remove" -> Optional.of(new Put(values.of(call.argument()), false));
      case "contains" -> Answers.of(call).map(said -> contains(call, said, values));
      case "read" -> Answers.of(call).map(said -> elements(call, said, values));
      default -> throw Answers.unknownFunction(this, call, "add, remove, contains, read");
    };
  }

  private Contains contains(Call call, JsonNode answer, Numbering values) {
    if (!answer.isBoolean()) {
      throw Answers.badAnswer(this, call, answer, "true or false");
    }
    return new Contains(values.of(call.argument()), answer.booleanValue());
  }

  private Elements elements(Call call, JsonNode answer, Numbering values) {
    if (!answer.isArray()) {
      throw Answers.badAnswer(this, call, answer, "the list of elements");
    }
    Cells elements = Cells.empty();
    for (JsonNode value : answer) {
      elements = elements.with(values.of(value), 1);
    }
    if (elements.filled() != answer.size()) {
      throw Answers.badAnswer(this, call, answer, "a list without doubles");
    }
    return new Elements(elements);
  }

  @Override
  public String show(Cells state, Numbering values) {
    return Shown.list(state.places(), state.filled(), values);
  }
}
