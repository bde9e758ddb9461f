package dev.troupe.checkers.linear;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.checkers.history.Call;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * A set, initially empty: {@code add v}, {@code remove v}, {@code contains v → true | false}, and
 * {@code read → [v …]} in any order. The responses to add and remove are ignored.
 */
record SetModel() implements Model<PersistentArray> {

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
      case "add", "remove" -> {
        int value = values.of(call.argument());
        yield Optional.of(
            call.function().equals("add")
                ? Step.update("add", value, set -> set.with(value, 1), value)
                : Step.update("remove", value, set -> set.with(value, 0)));
      }
      case "contains" -> Answers.of(call).map(said -> contains(call, said, values));
      case "read" -> Answers.of(call).map(said -> elements(call, said, values));
      default -> throw Answers.unknownFunction(this, call, "add, remove, contains, read");
    };
  }

  private Step<PersistentArray> contains(Call call, JsonNode answer, Numbering values) {
    if (!answer.isBoolean()) {
      throw Answers.badAnswer(this, call, answer, "true or false");
    }
    int value = values.of(call.argument());
    Predicate<PersistentArray> hasValue = set -> set.get(value) == 1;
    return answer.booleanValue()
        ? Step.read("contains", value, hasValue).observing(value)
        : Step.read("lacks", value, hasValue.negate());
  }

  private Step<PersistentArray> elements(Call call, JsonNode answer, Numbering values) {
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
    PersistentArray all = elements;
    return Step.<PersistentArray>read("read", all, set -> set.equals(all))
        .observing(() -> all.places().boxed().toList());
  }

  @Override
  public String show(PersistentArray state, Numbering values) {
    return values.show(state.places(), state.filled());
  }
}
