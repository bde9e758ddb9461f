package dev.troupe.workload;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toList;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.stream.Stream;

/** Some calls of an operation, of which one must show that the application serves them again. */
sealed interface Subject {
  String operation();

  /** Returns whether this call, which belongs to the subject, shows that it is served. */
  boolean isProvedBy(Call<?, ?> call);

  /** Returns all subjects to which a call belongs. */
  static List<Subject> of(Call<?, ?> call) {
    return Stream.<Subject>concat(
            Stream.of(OnAnyNode.of(call), OnNode.of(call)), WithValue.of(call))
        .toList();
  }

  /** All calls. A rejection proves nothing here, because it may be an outage. */
  record OnAnyNode(String operation) implements Subject {
    static OnAnyNode of(Call<?, ?> call) {
      return new OnAnyNode(call.operation.name());
    }

    @Override
    public boolean isProvedBy(Call<?, ?> call) {
      return call.outcome() == Call.Outcome.SUCCEEDED;
    }

    @Override
    public String toString() {
      return "'%s'".formatted(operation);
    }
  }

  /** The calls to one node. It may reject them, as a former leader does. */
  record OnNode(String operation, String node) implements Subject {
    static OnNode of(Call<?, ?> call) {
      return new OnNode(call.operation.name(), call.node());
    }

    @Override
    public boolean isProvedBy(Call<?, ?> call) {
      return call.outcome() != Call.Outcome.UNKNOWN;
    }

    @Override
    public String toString() {
      return "'%s' on %s".formatted(operation, node);
    }
  }

  /** A field of an operation's argument. Its path is empty if the argument is not a record. */
  record Field(String operation, String path) {
    Field child(String name) {
      return new Field(operation, path.isEmpty() ? name : path + "." + name);
    }

    String describe(long values) {
      return "%s with %d %s of %s"
          .formatted(operation, values, values == 1 ? "value" : "values", this);
    }

    @Override
    public String toString() {
      return path.isEmpty() ? "its argument" : path;
    }
  }

  /**
   * The calls with one JSON value in a field, such as an account. Any answer counts, because the
   * value may also be an amount that always gets the error "insufficient funds".
   */
  record WithValue(Field field, String value) implements Subject {
    /** With more values, turns would take too long to choose a failing one again. */
    private static final int MAX_VALUES = 100;

    static Stream<WithValue> of(Call<?, ?> call) {
      return in(new Field(call.operation.name(), ""), call.argumentAsJson()).distinct();
    }

    private static Stream<WithValue> in(Field field, JsonNode json) {
      if (json.isObject()) {
        return json.propertyStream().flatMap(it -> in(field.child(it.getKey()), it.getValue()));
      } else if (json.isArray()) {
        return json.valueStream().flatMap(it -> in(field, it));
      }
      return json.isNull() ? Stream.empty() : Stream.of(new WithValue(field, json.toString()));
    }

    /**
     * Returns the values of the fields that may name an entity. Unlike a request's id, such a field
     * repeats an earlier value in at least a quarter of the successful calls. Failed calls do not
     * count for that, because their retries repeat any field.
     */
    static List<WithValue> ofEntities(List<Call<?, ?>> calls) {
      var succeeded = byField(calls.stream().filter(it -> it.outcome() == Call.Outcome.SUCCEEDED));
      return byField(calls.stream()).entrySet().stream()
          .filter(it -> recur(succeeded.getOrDefault(it.getKey(), List.of())))
          .map(it -> it.getValue().stream().distinct().toList())
          .filter(values -> values.size() <= MAX_VALUES)
          .flatMap(List::stream)
          .toList();
    }

    private static SequencedMap<Field, List<WithValue>> byField(Stream<Call<?, ?>> calls) {
      return calls
          .flatMap(WithValue::of)
          .collect(groupingBy(WithValue::field, LinkedHashMap::new, toList()));
    }

    private static boolean recur(List<WithValue> values) {
      long repeated = values.size() - values.stream().distinct().count();
      return repeated > 0 && 4 * repeated >= values.size();
    }

    @Override
    public boolean isProvedBy(Call<?, ?> call) {
      return call.reply.kind() != Reply.Kind.UNKNOWN;
    }

    @Override
    public String operation() {
      return field.operation;
    }

    @Override
    public String toString() {
      return "'%s' with %s = %s".formatted(operation(), field, Call.cut(value));
    }
  }
}
