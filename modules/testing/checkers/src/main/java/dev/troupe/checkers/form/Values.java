package dev.troupe.checkers.form;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.checkers.history.Call;
import dev.troupe.checkers.history.History;
import dev.troupe.checkers.history.HistoryException;
import dev.troupe.checkers.history.Operation;
import dev.troupe.checkers.history.Operation.Type;
import dev.troupe.text.Texts;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/** Reads and formats the JSON values of a history. */
public final class Values {
  private static final int SHOWN = 60;

  private Values() {}

  /**
   * Returns a comparable key: the value's JSON text, with object fields sorted. The number 1 and
   * the string "1" differ, while a parsed number equals one created in memory.
   */
  public static String key(JsonNode value) {
    return value.isContainerNode() ? sorted(value).toString() : value.toString();
  }

  private static JsonNode sorted(JsonNode value) {
    if (value.isObject()) {
      Map<String, JsonNode> fields = new TreeMap<>();
      value.properties().forEach(field -> fields.put(field.getKey(), sorted(field.getValue())));
      return new ObjectNode(JsonNodeFactory.instance, fields);
    }
    if (value.isArray()) {
      ArrayNode elements = JsonNodeFactory.instance.arrayNode(value.size());
      value.forEach(element -> elements.add(sorted(element)));
      return elements;
    }
    return value;
  }

  /** Returns whether the call definitely took effect. */
  public static boolean ok(Call call) {
    return call.outcome() == Type.OK;
  }

  /** Returns the successful calls of a function, in invocation order. */
  public static List<Call> succeeded(History history, String function) {
    return history.calls(function).stream().filter(Values::ok).toList();
  }

  /** Returns the successful calls of a function, in completion order. */
  public static Stream<Call> byCompletion(History history, String function) {
    return succeeded(history, function).stream().sorted(Comparator.comparingLong(Call::endIndex));
  }

  /** Groups the items by key. Keys and items keep the order of their first occurrence. */
  public static <K, T> Map<K, List<T>> grouped(List<T> items, Function<T, K> key) {
    var groups = new LinkedHashMap<K, List<T>>();
    items.forEach(it -> groups.computeIfAbsent(key.apply(it), any -> new ArrayList<>()).add(it));
    return groups;
  }

  /** Returns whether the call may have taken effect. */
  public static boolean possible(Call call) {
    return call.outcome() != Type.FAIL;
  }

  /** Returns the completion of a successful call. */
  public static Operation result(Call call) {
    return call.completion().orElseThrow();
  }

  /**
   * Reads a 64-bit integer.
   *
   * @throws HistoryException naming the operation, for any other value
   */
  public static long number(Operation op, JsonNode value, String what) {
    if (!value.isIntegralNumber() || !value.canConvertToLong()) {
      throw bad(op, value, what, "a whole number");
    }
    return value.longValue();
  }

  /**
   * Adds two 64-bit integers.
   *
   * @throws HistoryException naming the operation, on overflow
   */
  public static long sum(Operation op, long a, long b) {
    try {
      return Math.addExact(a, b);
    } catch (ArithmeticException e) {
      throw new HistoryException(
          "operation %d: %d and %d add up to more than 64 bits; record smaller numbers"
              .formatted(op.index(), a, b),
          e);
    }
  }

  /**
   * Reads a list.
   *
   * @throws HistoryException naming the operation, for any other value
   */
  public static List<JsonNode> list(Operation op, JsonNode value, String what) {
    if (!value.isArray()) {
      throw bad(op, value, what, "a list");
    }
    return value.valueStream().toList();
  }

  /** Returns the error for a value of the wrong format. */
  public static HistoryException bad(Operation op, JsonNode value, String what, String wanted) {
    return new HistoryException(
        "operation %d: %s of '%s' must be %s but is %s"
            .formatted(
                op.index(), what, op.function(), wanted, Texts.cut(value.toString(), SHOWN)));
  }

  /** Returns a call's position, such as {@code operations 4 and 7}. */
  public static String where(Call call) {
    long begin = call.invocation().index();
    return call.completion()
        .map(end -> "operations %d and %d".formatted(begin, end.index()))
        .orElse("operation %d".formatted(begin));
  }

  /** Summarizes a call, such as {@code write [x, 3]} or {@code read → 4}. */
  public static String text(Call call) {
    JsonNode argument = call.argument();
    String asked = argument.isNull() ? "" : " " + plain(argument);
    boolean told = ok(call) && !result(call).value().equals(argument);
    String result = told ? " → " + plain(result(call).value()) : "";
    return Texts.cut(call.function() + asked + result, SHOWN);
  }

  /** Returns the JSON text without quotation marks. */
  public static String plain(JsonNode value) {
    return plain(key(value));
  }

  /** Returns a {@link #key} without quotation marks. */
  public static String plain(String key) {
    return key.replace("\"", "").replace(",", ", ");
  }
}
