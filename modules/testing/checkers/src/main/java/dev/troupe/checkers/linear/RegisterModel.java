package dev.troupe.checkers.linear;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.BooleanNode;
import dev.troupe.checkers.history.Call;
import java.util.List;
import java.util.Optional;

/**
 * A register: {@code write v}, {@code read → v}, and for a cas-register {@code cas [old new]}.
 *
 * <p>The response to a write is ignored. A successful cas has swapped, unless it returns {@code
 * false}, which means that the value was not {@code old}. A failed cas had no effect and is
 * ignored, as in Jepsen. A read's argument is ignored if it equals the response, because some tools
 * fill it in afterwards.
 *
 * @param first the initial value
 */
record RegisterModel(String name, boolean swaps, JsonNode first) implements Model<Integer> {

  @Override
  public Integer initial() {
    return Numbering.NOTHING;
  }

  @Override
  public Integer initial(Numbering values) {
    return values.of(first);
  }

  @Override
  public Optional<Action<Integer>> read(Call call, Numbering values) {
    Optional<JsonNode> answer = Answers.of(call);
    if (call.function().equals("write")) {
      int value = values.of(call.argument());
      return Optional.of(Step.overwrite(List.of(value), () -> value));
    }
    if (call.function().equals("read")) {
      boolean isFilledIn = answer.filter(said -> !said.equals(call.argument())).isEmpty();
      if (!call.argument().isNull() && !isFilledIn) {
        throw Answers.badArgument(
            this, call, "null, or a key in every operation: [key null] or {\"key\":key}");
      }
      return answer.map(values::of).map(value -> read(value, values));
    }
    if (swaps && call.function().equals("cas")) {
      return Optional.of(swap(call, answer, values));
    }
    throw Answers.unknownFunction(this, call, swaps ? "read, write, cas" : "read, write");
  }

  private Step<Integer> read(int value, Numbering values) {
    return Step.<Integer>read("read", value, it -> it == value).observing(observed(value, values));
  }

  private Step<Integer> swap(Call call, Optional<JsonNode> answer, Numbering values) {
    JsonNode pair = call.argument();
    if (!pair.isArray() || pair.size() != 2) {
      throw Answers.badArgument(this, call, "[old new]");
    }
    int old = values.of(pair.get(0));
    if (answer.filter(BooleanNode.FALSE::equals).isPresent()) {
      return Step.read("mismatch", old, state -> state != old);
    }
    int value = values.of(pair.get(1));
    return Step.<Integer>update("cas", List.of(old, value), state -> value, value)
        .onlyIf(state -> state == old)
        .observing(observed(old, values));
  }

  /** The initial value needs no writer, so reading it observes no value. */
  private int observed(int value, Numbering values) {
    return value == values.of(first) ? Numbering.NOTHING : value;
  }

  @Override
  public String show(Integer state, Numbering values) {
    return values.show(state);
  }
}
