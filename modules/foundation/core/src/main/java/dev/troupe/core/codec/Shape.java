package dev.troupe.core.codec;

import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.jsontype.TypeSerializer;
import java.io.IOException;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apiguardian.api.API;

/**
 * The JSON form of a type, as paths and what is there: {@code .lines[].count} is an {@code int},
 * and {@code .shipping|EXPRESS} is a {@code constant}. Names of nested classes do not occur, unless
 * they are stored.
 */
@API(status = API.Status.INTERNAL)
public final class Shape {
  public static final String REQUIRED = "required ";
  public static final String IGNORED = "ignored";

  public static final String ALIAS = "alias";

  /** The result of a method, which is stored but not read. */
  public static final String DERIVED = "derived";

  /** The result of a method that only earlier releases have stored. */
  public static final String HELPER = "helper";

  /** Followed by the subtype's version if it has a migration of its own. */
  public static final String SUBTYPE = "subtype";

  /**
   * Beyond this, each type is described once: types that refer to each other have too many paths.
   */
  private static final int MAX_REPEATED_PATHS = 5_000;

  /**
   * A class inside a value.
   *
   * @param whole the class of that value: the declared one, or its subtype
   */
  public record Part(String path, Class<?> type, Class<?> whole) {}

  private final ObjectMapper mapper;
  private final Fields fields;
  private final String rootKind;
  private final Migrations migrations;
  private final SortedMap<String, String> paths = new TreeMap<>();
  private final SortedSet<String> constants = new TreeSet<>();
  private final Map<String, Supplier<Optional<Boolean>>> nullChecks = new TreeMap<>();
  private final Set<JavaType> enclosing = new LinkedHashSet<>();
  private final List<Part> parts = new ArrayList<>();
  private Class<?> whole;

  /**
   * @throws IllegalArgumentException if Jackson rejects the definition of a class
   */
  public Shape(Codec<?> codec) {
    this.mapper = codec.mapper();
    this.fields = new Fields(mapper);
    this.migrations = codec.migrations();
    this.whole = codec.type().getRawClass();
    try {
      describe("", codec.type());
    } catch (IOException e) {
      throw new IllegalArgumentException(
          codec.type().toCanonical() + " cannot be written: " + e, e);
    }
    rootKind = paths.put("", "version " + codec.version());
  }

  public SortedMap<String, String> paths() {
    return Collections.unmodifiableSortedMap(paths);
  }

  /** Returns what the whole value is. In {@link #paths}, the empty path has its version instead. */
  public String rootKind() {
    return rootKind;
  }

  /** Returns the declared classes and subtypes of all fields, elements and keys. */
  public List<Part> parts() {
    return List.copyOf(parts);
  }

  /** Returns the enum constants and the names of subtypes, as JSON. */
  public SortedSet<String> constants() {
    return Collections.unmodifiableSortedSet(constants);
  }

  /** Returns whether a record's constructor rejects null at this path; empty if that is unknown. */
  public Optional<Boolean> rejectsNull(String path) {
    return nullChecks.getOrDefault(path, () -> Optional.of(false)).get();
  }

  private void describe(String path, JavaType type) throws IOException {
    if (!path.isEmpty()) {
      parts.add(new Part(path, type.getRawClass(), whole));
    }
    if (type.isReferenceType()) {
      describe(path, type.getReferencedType());
    } else if (type.isContainerType()) {
      boolean isSet = type.isTypeOrSubTypeOf(Set.class);
      paths.put(path, type.isMapLikeType() ? "map" : isSet ? "set" : "list");
      describe(path + "[]", type.getContentType());
      if (type.isMapLikeType()) {
        describe(path + "[key]", type.getKeyType());
      }
    } else if (type.isEnumType()) {
      paths.put(path, "enum");
      for (Object constant : type.getRawClass().getEnumConstants()) {
        paths.put(variant(path, mapper.valueToTree(constant)), "constant");
      }
    } else if (type.getRawClass().getName().matches("\\w+|java\\..*")
        && type.getRawClass().getClassLoader() == null) {
      paths.put(path, type.getRawClass().getSimpleName());
    } else {
      paths.put(path, "object");
      if (enclosing.add(type)) {
        describeObject(path, type);
        if (paths.size() < MAX_REPEATED_PATHS) {
          enclosing.remove(type);
        }
      }
    }
  }

  private void describeObject(String path, JavaType type) throws IOException {
    var config = mapper.getSerializationConfig();
    var bean = config.introspect(type);
    TypeSerializer ids = mapper.getSerializerProviderInstance().findTypeSerializer(type);
    if (bean.findJsonValueAccessor() != null) {
      describe(path, bean.findJsonValueAccessor().getType());
    } else if (ids == null || ids.getTypeIdResolver() == null) {
      describeFields(path, type);
    } else {
      paths.put(path, "subtypes by %s %s".formatted(ids.getTypeInclusion(), ids.getPropertyName()));
      var named =
          mapper.getSubtypeResolver().collectAndResolveSubtypesByClass(config, bean.getClassInfo());
      for (Class<?> subtype : named.stream().flatMap(it -> concrete(it.getType())).toList()) {
        String id = ids.getTypeIdResolver().idFromValueAndType(null, subtype);
        String variant = variant(path, mapper.valueToTree(id));
        int version = path.isEmpty() ? migrations.ofClass(subtype).current() : 1;
        boolean hasOwnVersion = path.isEmpty() && version != migrations.declared().current();
        paths.put(variant, SUBTYPE + (hasOwnVersion ? " " + version : ""));
        if (path.isEmpty()) {
          whole = subtype;
        } else {
          parts.add(new Part(variant, subtype, whole));
        }
        describeFields(variant, mapper.constructType(subtype));
      }
    }
  }

  /** Returns the class unless it is abstract, and the classes that it permits if it is sealed. */
  public static Stream<Class<?>> concrete(Class<?> type) {
    Stream<Class<?>> permitted =
        type.isSealed() && !type.isEnum()
            ? Stream.of(type.getPermittedSubclasses()).flatMap(Shape::concrete)
            : Stream.empty();
    return Modifier.isAbstract(type.getModifiers())
        ? permitted
        : Stream.concat(Stream.of(type), permitted);
  }

  private void describeFields(String path, JavaType type) throws IOException {
    for (var written : mapper.getSerializationConfig().introspect(type).findProperties()) {
      if (fields.of(type).derived().contains(written.getName())) {
        paths.put(
            path + "." + written.getName(), written.isExplicitlyIncluded() ? DERIVED : HELPER);
      }
    }
    fields.of(type).ignored().forEach(name -> paths.put(path + "." + name, IGNORED));
    for (Fields.Field field : fields.of(type).all()) {
      field.names().forEach(name -> paths.put(path + "." + name, ALIAS));
      describe(path + "." + field.name(), field.type());
      if (!field.type().isReferenceType()) {
        nullChecks.put(
            path + "." + field.name(),
            () -> Samples.rejectsNull(type.getRawClass(), field.member()));
      }
      paths.compute(
          path + "." + field.name(),
          (same, kind) -> (field.isRequired() ? REQUIRED : "") + kind + field.format());
    }
  }

  private String variant(String path, JsonNode name) {
    constants.add(name.toString());
    return path + "|" + name.asText();
  }
}
