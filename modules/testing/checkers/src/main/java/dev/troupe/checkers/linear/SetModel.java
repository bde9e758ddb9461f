package dev.troupe.checkers.linear;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.checkers.history.Call;
import java.util.List;
import java.util.Optional;

/**
 * A set, initially empty: {@code add v}, {@code remove v}, {@code contains v → true | false}, and
 * {@code read → [v …]} in any order. The responses to add and remove are ignored.
 */
record SetModel() implements Model<PersistentArray> {

  sealed interface Step extends Action<PersistentArray> {}

  record Put(int value, boolean in) implements Step {
    @Override
    public Optional<PersistentArray> apply(PersistentArray state) {
      return Optional.of(state.with(value, in ? 1 : 0));
    }

    @Override
    public List<Integer> brings() {
      return in ? List.of(value) : List.of();
    }
  }

  record Contains(int value, boolean in) implements Step, ReadOnlyAction<PersistentArray> {
    @Override
    public Optional<PersistentArray> apply(PersistentArray state) {
      return (state.get(value) == 1) == in ? Optional.of(state) : Optional.empty();
    }

    @Override
    public List<Integer> observes() {
      return in ? List.of(value) : List.of();
    }
  }

  record Elements(PersistentArray values) implements Step, ReadOnlyAction<PersistentArray> {
    @Override
    public Optional<PersistentArray> apply(PersistentArray state) {
      return state.equals(values) ? Optional.of(state) : Optional.empty();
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
  public PersistentArray initial() {
    return PersistentArray.empty();
  }

  @Override
  public Optional<Action<PersistentArray>> read(Call call, Numbering values) {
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
    PersistentArray elements = PersistentArray.empty();
    for (JsonNode value : answer) {
      elements = elements.with(values.of(value), 1);
    }
    if (elements.filled() != answer.size()) {
      throw Answers.badAnswer(this, call, answer, "a list without doubles");
    }
    return new Elements(elements);
  }

  @Override
  public String show(PersistentArray state, Numbering values) {
    return StateFormat.list(state.places(), state.filled(), values);
  }
}
