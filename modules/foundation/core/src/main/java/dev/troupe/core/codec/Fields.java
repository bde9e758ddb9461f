package dev.troupe.core.codec;

import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.Nulls;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.PropertyName;
import com.fasterxml.jackson.databind.introspect.BeanPropertyDefinition;
import com.fasterxml.jackson.databind.util.NameTransformer;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/** The fields of classes as Jackson reads them. It caches them for one task, on one thread. */
final class Fields {

  /**
   * @param names the name in JSON, then its aliases
   * @param isRequired whether Jackson would invent a value if it is absent, or fail
   * @param mayBeOmitted whether it is left out if it is null or empty
   * @param format its {@code JsonFormat}, or an empty string
   * @param ignorals what it ignores in its value
   */
  record Field(
      String member,
      List<String> names,
      JavaType type,
      boolean isRequired,
      boolean mayBeOmitted,
      String format,
      JsonIgnoreProperties.Value ignorals) {
    String name() {
      return names.getFirst();
    }

    Field unwrapped(String outer, NameTransformer renaming) {
      var renamed = names.stream().map(renaming::transform).toList();
      return new Field(
          outer + "." + member, renamed, type, isRequired, mayBeOmitted, format, ignorals);
    }
  }

  /**
   * @param ignored the names that the class drops on purpose
   * @param written the names that it writes. It may ignore some of them when it reads
   * @param derived the names of its helper methods, whose results earlier releases have stored
   * @param jsonNames by the names of members
   * @param ignoresUnknown whether it is declared to need no field that it lacks
   */
  record OfClass(
      List<Field> all,
      SortedSet<String> ignored,
      SortedSet<String> written,
      SortedSet<String> derived,
      SortedMap<String, String> jsonNames,
      boolean ignoresUnknown) {
    boolean reads(String name) {
      return named(name).isPresent();
    }

    boolean knows(String name) {
      return ignored.contains(name) || derived.contains(name) || reads(name);
    }

    String jsonName(String member) {
      return jsonNames.getOrDefault(member, member);
    }

    /** Returns the class as it is read in a field that has these ignorals. */
    OfClass in(JsonIgnoreProperties.Value ignorals) {
      if (ignorals.equals(JsonIgnoreProperties.Value.empty())) {
        return this;
      }
      var names = new TreeSet<>(ignored);
      names.addAll(ignorals.getIgnored());
      var read = all.stream().filter(it -> !names.contains(it.name())).toList();
      var stillWritten = new TreeSet<>(written);
      stillWritten.removeAll(ignorals.findIgnoredForSerialization());
      return new OfClass(
          read,
          names,
          stillWritten,
          derived,
          jsonNames,
          ignoresUnknown || ignorals.getIgnoreUnknown());
    }

    Optional<Field> named(String name) {
      return all.stream().filter(it -> it.names.contains(name)).findFirst();
    }

    Optional<Field> ofMember(String member) {
      return all.stream().filter(it -> it.member.equals(member)).findFirst();
    }
  }

  private final ObjectMapper mapper;
  private final Map<JavaType, OfClass> cache = new LinkedHashMap<>();

  Fields(ObjectMapper mapper) {
    this.mapper = mapper;
  }

  OfClass of(JavaType type) {
    if (!cache.containsKey(type)) {
      cache.put(type, introspect(type)); // It may add the classes of unwrapped fields.
    }
    return cache.get(type);
  }

  OfClass of(Class<?> type) {
    return of(mapper.constructType(type));
  }

  /** Returns false for the classes of the JDK, of Scala's library and of Jackson. */
  static boolean isOfApplication(Class<?> type) {
    return !type.isPrimitive()
        && !type.isArray()
        && Stream.of("java.", "javax.", "scala.", "com.fasterxml.")
            .noneMatch(type.getName()::startsWith);
  }

  private OfClass introspect(JavaType type) {
    var config = mapper.getDeserializationConfig();
    var bean = config.introspect(type);
    Class<?> builder = bean.findPOJOBuilder();
    var creator =
        builder == null ? bean : config.introspectForBuilder(mapper.constructType(builder), bean);
    var properties = creator.findProperties();
    var written = new TreeMap<String, BeanPropertyDefinition>();
    mapper
        .getSerializationConfig()
        .introspect(type)
        .findProperties()
        .forEach(it -> written.put(it.getName(), it));
    var ignorals =
        Optional.ofNullable(
                config.getDefaultPropertyIgnorals(type.getRawClass(), bean.getClassInfo()))
            .orElse(JsonIgnoreProperties.Value.empty());
    var included = config.getDefaultPropertyInclusions(type.getRawClass(), bean.getClassInfo());
    var own =
        new OfClass(
            new ArrayList<>(),
            new TreeSet<>(ignorals.getIgnored()),
            new TreeSet<>(),
            new TreeSet<>(),
            new TreeMap<>(),
            ignorals.getIgnoreUnknown());
    own.ignored.addAll(bean.getIgnoredPropertyNames());
    written.forEach(
        (name, property) -> {
          own.jsonNames.put(property.getInternalName(), name);
          if (included != null
              && included.getIncluded() != null
              && !included.getIncluded().contains(name)) {
            own.ignored.add(name);
          } else if (property.couldSerialize()
              && !ignorals.findIgnoredForSerialization().contains(name)) {
            own.written.add(name);
          }
          if (properties.stream()
              .noneMatch(it -> it.getName().equals(name) && it.couldDeserialize())) {
            own.derived.add(name);
          }
        });
    var inclusion =
        bean.findPropertyInclusion(config.getDefaultPropertyInclusion(type.getRawClass()));
    for (BeanPropertyDefinition property : properties) {
      if (property.couldDeserialize() && !own.ignored.contains(property.getName())) {
        add(
            own,
            property,
            Optional.ofNullable(written.get(property.getName()))
                .filter(BeanPropertyDefinition::couldSerialize),
            inclusion);
      }
    }
    return own;
  }

  private void add(
      OfClass to,
      BeanPropertyDefinition read,
      Optional<BeanPropertyDefinition> written,
      JsonInclude.Value defaults) {
    var config = mapper.getDeserializationConfig();
    var annotations = config.getAnnotationIntrospector();
    var member = written.orElse(read).getPrimaryMember();
    NameTransformer unwrapped = annotations.findUnwrappingNameTransformer(member);
    if (unwrapped != null && isOfApplication(read.getRawPrimaryType())) {
      OfClass inner = of(read.getPrimaryType());
      inner.all.forEach(it -> to.all.add(it.unwrapped(read.getInternalName(), unwrapped)));
      inner.ignored.forEach(it -> to.ignored.add(unwrapped.transform(it)));
      inner.derived.forEach(it -> to.derived.add(unwrapped.transform(it)));
      return;
    }
    var inclusion =
        written
            .map(it -> defaults.withOverrides(it.findInclusion()))
            .orElse(defaults)
            .getValueInclusion();
    var format = member.getAnnotation(JsonFormat.class);
    var aliases = read.findAliases().stream().map(PropertyName::getSimpleName);
    boolean hasDefault = read.getMetadata().getValueNulls() == Nulls.AS_EMPTY;
    to.all.add(
        new Field(
            written.orElse(read).getInternalName(),
            Stream.concat(Stream.of(read.getName()), aliases).toList(),
            read.getPrimaryType(),
            read.isRequired() || (read.getPrimaryType().isPrimitive() && !hasDefault),
            inclusion != JsonInclude.Include.ALWAYS
                && inclusion != JsonInclude.Include.USE_DEFAULTS,
            format == null
                ? ""
                : (" as " + format.shape() + " " + format.pattern()).stripTrailing(),
            annotations.findPropertyIgnoralByName(config, member)));
  }
}
