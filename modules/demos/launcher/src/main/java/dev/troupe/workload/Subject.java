package dev.troupe.workload;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.stream.Stream;

/** Some calls of an operation, of which one must show that the application serves them again. */
sealed interface Subject {
  String operation();

  /** Returns whether this call, which belongs to the subject, shows that it is served. */
  default boolean isProvedBy(Call<?, ?> call) {
    return call.outcome() != Call.Outcome.UNKNOWN;
  }

  /** Returns all subjects to which a call may belong. */
  static List<Subject> of(Call<?, ?> call) {
    return Stream.<Subject>concat(
            Stream.of(OnAnyNode.of(call), OnNode.of(call)), OnEntity.candidates(call))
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

  /** The calls that name one entity, such as an account, in a field. They may be rejected. */
  record OnEntity(Field field, String entity) implements Subject {

    /** Returns a subject for each text, number and boolean in the argument, as JSON. */
    static Stream<OnEntity> candidates(String operation, JsonNode argument) {
      return in(new Field(operation, ""), argument).distinct();
    }

    static Stream<OnEntity> candidates(Call<?, ?> call) {
      return candidates(call.operation.name(), call.argumentAsJson());
    }

    boolean hasNumber(int number) {
      return entity.equals("" + number) || entity.equals("\"" + number + "\"");
    }

    private static Stream<OnEntity> in(Field field, JsonNode json) {
      if (json.isObject()) {
        return json.propertyStream().flatMap(it -> in(field.child(it.getKey()), it.getValue()));
      } else if (json.isArray()) {
        return json.valueStream().flatMap(it -> in(field, it));
      }
      return json.isNull() ? Stream.empty() : Stream.of(new OnEntity(field, json.toString()));
    }

    @Override
    public String operation() {
      return field.operation;
    }

    @Override
    public String toString() {
      return "'%s' with %s = %s".formatted(operation(), field, Call.cut(entity));
    }
  }
}
