package dev.troupe.core.codec;

import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.Nulls;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.PropertyName;
import com.fasterxml.jackson.databind.introspect.BeanPropertyDefinition;
import java.lang.reflect.Method;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;

/** The fields of classes as Jackson reads them. It caches them for one task, on one thread. */
final class Fields {

  /**
   * @param names the name in JSON, then its aliases
   * @param isRequired whether Jackson would invent a value if it is absent, or fail
   * @param mayBeOmitted whether it is left out if it is null or empty
   * @param format its {@code JsonFormat}, or an empty string
   */
  record Field(
      String member,
      List<String> names,
      JavaType type,
      boolean isRequired,
      boolean mayBeOmitted,
      String format) {
    String name() {
      return names.getFirst();
    }
  }

  /**
   * @param ignored the names that the class drops on purpose
   */
  record OfClass(List<Field> all, SortedSet<String> ignored) {
    boolean knows(String name) {
      return ignored.contains(name) || all.stream().anyMatch(it -> it.names.contains(name));
    }
  }

  private final ObjectMapper mapper;
  private final Map<JavaType, OfClass> cache = new LinkedHashMap<>();

  Fields(ObjectMapper mapper) {
    this.mapper = mapper;
  }

  OfClass of(JavaType type) {
    return cache.computeIfAbsent(type, this::introspect);
  }

  String nameOf(Method accessor) {
    return of(mapper.constructType(accessor.getDeclaringClass())).all.stream()
        .filter(it -> it.member.equals(accessor.getName()))
        .map(Field::name)
        .findFirst()
        .orElse(accessor.getName());
  }

  private OfClass introspect(JavaType type) {
    var config = mapper.getDeserializationConfig();
    var bean = config.introspect(type);
    var inclusion =
        bean.findPropertyInclusion(config.getDefaultPropertyInclusion(type.getRawClass()));
    var properties = bean.findProperties();
    var ignored = new TreeSet<>(bean.getIgnoredPropertyNames());
    Optional.ofNullable(config.getDefaultPropertyIgnorals(type.getRawClass(), bean.getClassInfo()))
        .ifPresent(it -> ignored.addAll(it.getIgnored()));
    var read =
        properties.stream().filter(it -> it.couldDeserialize() && !ignored.contains(it.getName()));
    return new OfClass(read.map(it -> field(it, inclusion)).toList(), ignored);
  }

  private static Field field(BeanPropertyDefinition property, JsonInclude.Value defaults) {
    var inclusion = defaults.withOverrides(property.findInclusion()).getValueInclusion();
    var format = property.getPrimaryMember().getAnnotation(JsonFormat.class);
    var aliases = property.findAliases().stream().map(PropertyName::getSimpleName);
    boolean hasDefault = property.getMetadata().getValueNulls() == Nulls.AS_EMPTY;
    return new Field(
        property.getInternalName(),
        Stream.concat(Stream.of(property.getName()), aliases).toList(),
        property.getPrimaryType(),
        property.isRequired() || property.getPrimaryType().isPrimitive() && !hasDefault,
        inclusion != JsonInclude.Include.ALWAYS && inclusion != JsonInclude.Include.USE_DEFAULTS,
        format == null ? "" : (" as " + format.shape() + " " + format.pattern()).stripTrailing());
  }
}
