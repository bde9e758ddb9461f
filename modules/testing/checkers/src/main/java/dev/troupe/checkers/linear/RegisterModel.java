package dev.troupe.checkers.linear;

import com.fasterxml.jackson.databind.JsonNode;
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

  sealed interface Step extends Action<Integer> {}

  record Write(int value) implements Step {
    @Override
    public Optional<Integer> apply(Integer state) {
      return Optional.of(value);
    }

    @Override
    public boolean blind() {
      return true;
    }

    @Override
    public List<Integer> brings() {
      return List.of(value);
    }
  }

  /** The initial value needs no writer, so reading it observes no value. */
  record Read(int value, int observed) implements Step, ReadOnlyAction<Integer> {
    @Override
    public Optional<Integer> apply(Integer state) {
      return state == value ? Optional.of(state) : Optional.empty();
    }

    @Override
    public List<Integer> observes() {
      return List.of(observed);
    }
  }

  record Swap(int old, int observed, int value) implements Step {
    @Override
    public Optional<Integer> apply(Integer state) {
      return state == old ? Optional.of(value) : Optional.empty();
    }

    @Override
    public List<Integer> observes() {
      return List.of(observed);
    }

    @Override
    public List<Integer> brings() {
      return List.of(value);
    }
  }

  /** A cas that reported a mismatch. */
  record Differs(int old) implements Step, ReadOnlyAction<Integer> {
    @Override
    public Optional<Integer> apply(Integer state) {
      return state == old ? Optional.empty() : Optional.of(state);
    }
  }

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
      return Optional.of(new Write(values.of(call.argument())));
    }
    if (call.function().equals("read")) {
      boolean isFilledIn = answer.filter(said -> !said.equals(call.argument())).isEmpty();
      if (!call.argument().isNull() && !isFilledIn) {
        throw Answers.badArgument(
            this, call, "null, or a key in every operation: [key null] or {\"key\":key}");
      }
      return answer.map(values::of).map(value -> new Read(value, observed(value, values)));
    }
    if (swaps && call.function().equals("cas")) {
      return Optional.of(swap(call, answer, values));
    }
    throw Answers.unknownFunction(this, call, swaps ? "read, write, cas" : "read, write");
  }

  private Step swap(Call call, Optional<JsonNode> answer, Numbering values) {
    JsonNode pair = call.argument();
    if (!pair.isArray() || pair.size() != 2) {
      throw Answers.badArgument(this, call, "[old new]");
    }
    int old = values.of(pair.get(0));
    boolean refused = answer.filter(said -> said.isBoolean() && !said.booleanValue()).isPresent();
    return refused
        ? new Differs(old)
        : new Swap(old, observed(old, values), values.of(pair.get(1)));
  }

  private int observed(int value, Numbering values) {
    return value == values.of(first) ? Numbering.NOTHING : value;
  }

  @Override
  public String show(Integer state, Numbering values) {
    return values.show(state);
  }
}
