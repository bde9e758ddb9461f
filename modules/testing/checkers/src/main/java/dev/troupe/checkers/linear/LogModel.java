package dev.troupe.checkers.linear;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.checkers.form.Values;
import dev.troupe.checkers.history.Call;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Predicate;

/**
 * An append-only log, initially empty, with offsets from 0.
 *
 * <ul>
 *   <li>{@code append v} returns {@code {"offset":7}}; or null or the value, if the offset is not
 *       reported. A bare number is ambiguous and is rejected.
 *   <li>{@code read {"offset":7} → v}, or null past the end.
 *   <li>{@code read → [v …]}: the whole log.
 * </ul>
 */
record LogModel() implements SequenceModel {

  @Override
  public String name() {
    return "log";
  }

  @Override
  public Optional<Action<Sequence>> read(Call call, Numbering values) {
    if (call.function().equals("append")) {
      if (call.argument().isNull()) {
        throw Answers.badArgument(this, call, "a value other than null, which means nothing there");
      }
      return Optional.of(append(values.of(call.argument()), offset(call)));
    }
    if (call.function().equals("read")) {
      if (call.argument().isNull()
          || call.argument().isArray()) { // the invocation already contains the response
        return Answers.of(call).map(list -> readAll(call, list, values));
      }
      int offset = offset(call.argument()).orElseThrow(() -> badRead(call));
      return Answers.of(call).map(value -> readOne(offset, values.of(value)));
    }
    throw Answers.unknownFunction(this, call, "append, read");
  }

  private static Step<Sequence> append(int value, OptionalInt offset) {
    return Step.<Sequence>update("append", List.of(value, offset), log -> log.append(value), value)
        .onlyIf(log -> offset.isEmpty() || offset.getAsInt() == log.size());
  }

  private static Step<Sequence> readOne(int offset, int value) {
    Predicate<Sequence> isThere =
        log -> value == (offset < log.size() ? log.get(offset) : Numbering.NOTHING);
    return Step.read("read", List.of(offset, value), isThere).observing(value);
  }

  private Step<Sequence> readAll(Call call, JsonNode list, Numbering values) {
    if (!list.isArray()) {
      throw Answers.badAnswer(this, call, list, "the list of all values");
    }
    return SequenceModel.readAll(values.ofEach(list));
  }

  private OptionalInt offset(Call call) {
    Optional<JsonNode> answer = Answers.of(call);
    if (answer.isEmpty()
        || answer.get().isNull()
        || Values.key(answer.get()).equals(Values.key(call.argument()))) {
      return OptionalInt.empty();
    }
    OptionalInt offset = offset(answer.get());
    if (offset.isEmpty()) {
      throw Answers.badAnswer(this, call, answer.get(), "{\"offset\":n}, null or the value again");
    }
    return offset;
  }

  private RuntimeException badRead(Call call) {
    return Answers.badArgument(this, call, "{\"offset\":n}, or null for the whole log");
  }

  private static OptionalInt offset(JsonNode value) {
    JsonNode offset = value.path("offset");
    return offset.isIntegralNumber() && offset.canConvertToInt() && offset.intValue() >= 0
        ? OptionalInt.of(offset.intValue())
        : OptionalInt.empty();
  }
}
