package dev.troupe.checkers.form;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.checkers.history.Call;
import dev.troupe.checkers.history.HistoryException;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Objects;

/**
 * Reads the fields of one value. The error for a missing or mistyped field names the operation.
 *
 * @param index the operation that the value belongs to
 * @param value a JSON object
 * @param form the name of the workload, for errors: {@code invoicing}
 */
public record Fields(long index, JsonNode value, String form) {

  public Fields {
    Objects.requireNonNull(value, "value");
    Objects.requireNonNull(form, "form");
  }

  /** Returns the fields of a call's argument. Errors name the call's function. */
  public static Fields argument(Call call) {
    return new Fields(call.invocation().index(), call.argument(), call.function());
  }

  /** Returns the fields of a successful call's result. Errors name the call's function. */
  public static Fields result(Call call) {
    return new Fields(call.endIndex(), Values.result(call).value(), call.function());
  }

  /** Reads a constant of an enum, ignoring case. */
  public <E extends Enum<E>> E constant(String name, Class<E> type) {
    for (E constant : type.getEnumConstants()) {
      if (constant.name().equalsIgnoreCase(text(name))) {
        return constant;
      }
    }
    throw bad(name, "one of " + Arrays.toString(type.getEnumConstants()).toLowerCase(Locale.ROOT));
  }

  /** Reads a string. */
  public String text(String name) {
    JsonNode field = value.path(name);
    if (!field.isTextual()) {
      throw bad(name, "a string");
    }
    return field.textValue();
  }

  /** Reads a 64-bit integer. */
  public long number(String name) {
    JsonNode field = value.path(name);
    if (!field.isIntegralNumber() || !field.canConvertToLong()) {
      throw bad(name, "a whole number");
    }
    return field.longValue();
  }

  /** Reads a list of objects. */
  public List<Fields> list(String name) {
    JsonNode field = value.path(name);
    if (!field.isArray()) {
      throw bad(name, "a list");
    }
    return field.valueStream().map(element -> new Fields(index, element, form)).toList();
  }

  /** Reads any non-null value, formatted by {@link Values#key}. */
  public String key(String name) {
    JsonNode field = value.path(name);
    if (field.isMissingNode() || field.isNull()) {
      throw bad(name, "a value");
    }
    return Values.key(field);
  }

  private HistoryException bad(String name, String wanted) {
    JsonNode field = value.path(name);
    return new HistoryException(
        "operation %d: '%s' must be %s but is %s; the workload must record the %s form"
            .formatted(index, name, wanted, field.isMissingNode() ? "missing" : field, form));
  }
}
