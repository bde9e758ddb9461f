package dev.troupe.checkers.form;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.NullNode;
import dev.troupe.checkers.history.Call;
import dev.troupe.checkers.history.Operation;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Removes the keys from a history's values: {@code [key value]}, as in Jepsen's independent tests,
 * or {@code {"key":key,"value":value}}.
 *
 * <p>A pair can also be a plain value. A history is therefore keyed only if all arguments have the
 * same one of these forms, and every response has it too, with its call's key, or is a scalar or
 * null. The {@code [old new]} of a cas has no key; {@code [key [old new]]} has. A response in the
 * second form may omit the key. The argument of a {@code get} may be just the key.
 */
public final class Keys {
  /** The key of all calls in a history without keys. */
  public static final String NONE = "";

  private static final Pattern WORD = Pattern.compile("\\p{Alpha}.*");
  private static final List<String> LITERALS = List.of("true", "false", "null");
  private static final JsonNode NOTHING = NullNode.getInstance();

  private Keys() {}

  /** Groups the unmodified calls by key, in order of first use. */
  public static Map<String, List<Call>> split(List<Call> calls) {
    boolean keyed =
        calls.stream().allMatch(Keys::hasObject) || calls.stream().allMatch(Keys::hasPairs);
    return keyed
        ? Values.grouped(calls, call -> key(call.argument()))
        : Collections.singletonMap(NONE, calls);
  }

  /** Returns the call without its key. */
  public static Call takenOff(String key, Call call) {
    if (key.equals(NONE)) {
      return call;
    }
    Operation invocation = with(call.invocation(), bare(call.argument()));
    Optional<Operation> completion =
        call.completion().map(end -> with(end, bareAnswer(key, end.value())));
    return new Call(invocation, completion);
  }

  /** Formats a value for messages. A string is unquoted if that is unambiguous. */
  public static String shown(JsonNode value) {
    boolean plain =
        value.isTextual()
            && WORD.matcher(value.textValue()).matches()
            && !LITERALS.contains(value.textValue());
    return plain ? value.textValue() : Values.key(value);
  }

  private static boolean hasObject(Call call) {
    return isObject(call.argument());
  }

  private static boolean isObject(JsonNode value) {
    return value.has("key") && value.size() == (value.has("value") ? 2 : 1);
  }

  private static boolean hasPairs(Call call) {
    JsonNode argument = call.argument();
    if (call.function().equals("get") && argument.isValueNode() && !argument.isNull()) {
      return true;
    }
    if (!isPair(argument) || (call.function().equals("cas") && argument.get(1).size() != 2)) {
      return false;
    }
    JsonNode answer = Values.ok(call) ? Values.result(call).value() : NOTHING;
    return answer.isValueNode() || (isPair(answer) && key(answer).equals(key(argument)));
  }

  private static boolean isPair(JsonNode value) {
    return value.isArray() && value.size() == 2 && value.get(0).isValueNode();
  }

  private static JsonNode bareAnswer(String key, JsonNode answer) {
    boolean keyed = (isPair(answer) || isObject(answer)) && key(answer).equals(key);
    return keyed ? bare(answer) : answer;
  }

  private static String key(JsonNode keyed) {
    return shown(keyed.isArray() ? keyed.get(0) : keyed.isObject() ? keyed.get("key") : keyed);
  }

  private static JsonNode bare(JsonNode keyed) {
    JsonNode value = keyed.isArray() ? keyed.get(1) : keyed.get("value");
    return value == null ? NOTHING : value;
  }

  private static Operation with(Operation line, JsonNode value) {
    return new Operation(
        line.index(),
        line.timeNanos(),
        line.process(),
        line.type(),
        line.function(),
        value,
        line.error());
  }
}
