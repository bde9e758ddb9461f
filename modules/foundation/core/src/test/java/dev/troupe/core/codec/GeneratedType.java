package dev.troupe.core.codec;

import static java.util.stream.Collectors.joining;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.Function;

/**
 * The source of a random type in two releases, the interfaces {@code Old} and {@code New}. Each has
 * a class {@code Value}, a method {@code value()}, and a supertype {@code Declared}.
 */
final class GeneratedType {
  enum Change {
    HELPER_METHOD,
    EMPTY_OPTIONAL_FIELD,
    SET_OPTIONAL_FIELD,
    PRIMITIVE_FIELD,
    RENAMED_FIELD,
    MIGRATION_OF_THE_CLASS,
    MIGRATION_OF_THE_SUPERTYPE
  }

  private record Field(String type, String name, String value) {}

  final String name;
  final Change change;

  /** Whether the application passes the supertype to Troupe, and not the value's own class. */
  final boolean declaresSupertype;

  private final Random random;
  private final StringBuilder shared = new StringBuilder();
  private final boolean hasBuilder;
  private int classes;

  GeneratedType(int seed) {
    this.random = new Random(seed * 7919L);
    this.hasBuilder = seed % 3 == 0;
    this.name = "Case" + seed;
    this.change = Change.values()[seed % Change.values().length];
    this.declaresSupertype = change == Change.MIGRATION_OF_THE_SUPERTYPE || random.nextBoolean();
  }

  boolean migrates() {
    return change.name().startsWith("MIGRATION");
  }

  String source() {
    var before = new ArrayList<>(fields(3));
    before.add(new Field("Long", "price", (1 + random.nextInt(500)) + "L"));
    before.add(new Field("List<Integer>", "counts", "List.of(" + random.nextInt(2) + ", 1)"));
    var after = new ArrayList<>(before);
    switch (change) {
      case EMPTY_OPTIONAL_FIELD ->
          after.add(new Field("Optional<Long>", "added", "Optional.empty()"));
      case SET_OPTIONAL_FIELD -> after.add(new Field("Optional<Long>", "added", "Optional.of(0L)"));
      case PRIMITIVE_FIELD -> after.add(new Field("int", "added", "0"));
      case RENAMED_FIELD ->
          after.replaceAll(
              it -> it.name().equals("price") ? new Field("Long", "cost", it.value()) : it);
      default -> {}
    }
    String helper =
        change == Change.HELPER_METHOD ? "public boolean isFree() { return true; }" : "";
    String omitsNulls = random.nextBoolean() ? "@JsonInclude(JsonInclude.Include.NON_NULL)" : "";
    boolean isBean = random.nextBoolean();
    boolean isNested = !migrates() && random.nextBoolean();
    return """
        import com.fasterxml.jackson.annotation.*;
        import java.math.*;
        import java.time.*;
        import java.util.*;
        public interface %s {
          enum Colour { RED, GREEN }
          record Sku(String code) {}
          record Place(UUID site, int shelf) {}
          static <V> SortedMap<Integer, V> descending(V value) {
            var map = new TreeMap<Integer, V>(Comparator.reverseOrder());
            map.putAll(Map.of(1, value, 2, value));
            return map;
          }
          %s
          interface Old { %s }
          interface New { %s }
        }
        """
        .formatted(
            name,
            shared,
            release(before, omitsNulls, "", isBean, isNested),
            release(after, omitsNulls, helper, isBean, isNested));
  }

  private String release(
      List<Field> fields, String annotation, String helper, boolean isBean, boolean isNested) {
    String changed = isNested ? "Part" : "Value";
    String value = creation(changed, fields);
    String supertype = " implements Declared";
    return """
        @JsonTypeInfo(use = JsonTypeInfo.Id.SIMPLE_NAME)
        @JsonSubTypes({@JsonSubTypes.Type(Value.class), @JsonSubTypes.Type(Other.class)})
        interface Declared extends dev.troupe.core.Wire {}
        record Other(long price) implements Declared {}
        %s %s
        %s
        static Object value() { return %s; }
        """
        .formatted(
            annotation,
            declaration(changed, fields, isBean, isNested ? "" : supertype, helper),
            isNested ? "record Value(List<Part> parts)" + supertype + " {}" : "",
            isNested ? "new Value(List.of(" + value + "))" : value);
  }

  private List<Field> fields(int depth) {
    var fields = new ArrayList<Field>();
    for (int i = 2 + random.nextInt(3); i > 0; i--) {
      fields.add(field("f" + i, depth));
    }
    return fields;
  }

  /** Pekko's serializer, the oracle of a migration, keeps no typed keys, orders or JDK classes. */
  private Field field(String field, int depth) {
    if (depth == 0 || random.nextInt(3) == 0) {
      var scalars =
          List.of(
              new Field("Long", field, random.nextLong() + "L"),
              new Field("String", field, "\"a/~\\t\\\"@troupe\""),
              new Field("BigDecimal", field, "new BigDecimal(\"1.25\")"),
              new Field("Instant", field, "Instant.ofEpochSecond(1, " + random.nextInt(99) + ")"),
              new Field("Colour", field, "Colour.GREEN"),
              new Field("Object", field, "new BigDecimal(\"1.10\")"),
              new Field("Object", field, "new UUID(1, 2)"));
      return scalars.get(random.nextInt(migrates() ? 5 : scalars.size()));
    }
    Field inner = field(field, depth - 1);
    Function<String, Field> around =
        form ->
            new Field(
                form.split(" = ", 2)[0].formatted(inner.type()),
                field,
                form.split(" = ", 2)[1].formatted(inner.value()));
    return switch (random.nextInt(migrates() ? 3 : 7)) {
      case 0 -> around.apply("List<%s> = List.of(%s)");
      case 1 -> around.apply("Map<String, %s> = Map.of(\"k\", %s)");
      case 2 -> object(field, depth - 1);
      case 3 -> around.apply("Map<Sku, %s> = Map.of(new Sku(\"a/b\"), %s)");
      case 4 -> around.apply("Map<Place, %s> = Map.of(new Place(new UUID(3, 4), 0), %s)");
      case 5 -> around.apply("Set<%s> = Set.of(%s)");
      default -> around.apply("SortedMap<Integer, %s> = descending(%s)");
    };
  }

  private Field object(String field, int depth) {
    String type = "Class" + ++classes;
    List<Field> fields = fields(depth);
    shared.append(declaration(type, fields, random.nextBoolean(), "", ""));
    return new Field(type, field, creation(type, fields));
  }

  private static String creation(String type, List<Field> fields) {
    return "new %s(%s)".formatted(type, each(fields, Field::value, ", "));
  }

  private String declaration(
      String type, List<Field> fields, boolean isBean, String supertype, String helper) {
    String parameters = each(fields, it -> it.type() + " " + it.name(), ", ");
    if (!isBean) {
      return "record %s(%s)%s { %s }\n".formatted(type, parameters, supertype, helper);
    }
    return """
        %8$s final class %1$s%2$s {
          %3$s
          public %1$s(%4$s) { %5$s }
          %9$s
          public String toString() { return "%1$s" + Arrays.asList(%6$s); }
          %7$s
        }
        """
        .formatted(
            type,
            supertype,
            each(fields, it -> "private final %s %s;".formatted(it.type(), it.name()), " "),
            parameters,
            each(fields, it -> "this.%1$s = %1$s;".formatted(it.name()), " "),
            each(fields, Field::name, ", "),
            helper,
            hasBuilder
                ? "@com.fasterxml.jackson.databind.annotation.JsonDeserialize(builder = %s.Builder.class)"
                    .formatted(type)
                : "",
            hasBuilder ? builder(type, fields) : "");
  }

  private static String builder(String type, List<Field> fields) {
    Function<Field, String> setter =
        it ->
            "private %1$s %2$s; public Builder with%3$s(%1$s it) { %2$s = it; return this; }"
                .formatted(it.type(), it.name(), capitalized(it.name()));
    return "public static class Builder { %s public %s build() { return new %2$s(%s); } }"
        .formatted(each(fields, setter, " "), type, each(fields, Field::name, ", "));
  }

  private static String capitalized(String name) {
    return Character.toUpperCase(name.charAt(0)) + name.substring(1);
  }

  private static String each(List<Field> fields, Function<Field, String> text, String separator) {
    return fields.stream().map(text).collect(joining(separator));
  }
}
