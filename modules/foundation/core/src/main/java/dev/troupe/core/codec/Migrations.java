package dev.troupe.core.codec;

import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.jsontype.TypeDeserializer;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigUtil;
import dev.troupe.core.settings.SettingsException;
import dev.troupe.core.trace.Trace;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.pekko.serialization.jackson.JacksonMigration;
import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;

/**
 * The migrations of a declared type. As in Pekko's serializer, one applies to a whole value, and is
 * registered for that value's class, which may be a subtype. One that is registered for the
 * declared type itself covers all subtypes.
 */
@API(status = API.Status.INTERNAL)
public final class Migrations {
  public static final Migrations NONE = new Migrations(Versions.FIRST, List.of(), List.of());

  private static final String JACKSON = "pekko.serialization.jackson";
  private static final String OF_JSON_BINDING = JACKSON + ".jackson-json.migrations";
  static final String SETTING = JACKSON + ".migrations";
  static final String UNMARKED = "troupe.codec.unmarked-versions";

  /**
   * The versions of one class.
   *
   * @param unmarked the version of the values that have none stored, if the settings state it
   * @param isOfBinding whether the migration is only in the section of a binding. Releases up to
   *     0.5 did not look there, and marked every value as version 1
   */
  record Versions(
      Class<?> type,
      Optional<JacksonMigration> migration,
      OptionalInt unmarked,
      boolean isOfBinding) {
    static final Versions FIRST =
        new Versions(Object.class, Optional.empty(), OptionalInt.empty(), false);

    int current() {
      return migration.map(JacksonMigration::currentVersion).orElse(1);
    }

    int max() {
      return migration.map(JacksonMigration::supportedForwardVersion).orElse(1);
    }

    /**
     * Returns whether values keep their form, as in 0.5, because nothing states which of them still
     * need the migration. They count as having the current version.
     */
    boolean isUnapplied() {
      return isOfBinding && unmarked.isEmpty() && current() > 1;
    }

    /** Returns the version of a value that is marked with this number. */
    int ofMark(int mark) {
      return mark == 1 && isOfBinding ? unmarked.orElse(current()) : mark;
    }

    /**
     * Returns the number with which this build marks its values. While the migration is not
     * applied, the settings may later state any version for the mark 1, so a new value gets its
     * real one.
     */
    int mark() {
      return current() == ofMark(1) && !isUnapplied() ? 1 : current();
    }

    /** Returns the versions that a value may have if it has none stored. */
    IntStream ofUnmarked() {
      return unmarked.isPresent() ? unmarked.stream() : IntStream.rangeClosed(ofMark(1), current());
    }

    JsonNode migrate(int stored, JsonNode json) {
      if (stored > max()) {
        throw new IllegalArgumentException(
            "it has version %d, and this build reads up to version %d".formatted(stored, max()));
      }
      return stored == current() ? json : migration.orElseThrow().transform(stored, json);
    }
  }

  private record Subtype(Versions versions, Predicate<JsonNode> isWrittenAs) {}

  private final Versions declared;
  private final List<Subtype> subtypes;

  /** The subtypes whose migration is only in the section of a binding, and cannot be applied. */
  private final List<Class<?>> skipped;

  private Migrations(Versions declared, List<Subtype> subtypes, List<Class<?>> skipped) {
    this.declared = declared;
    this.subtypes = subtypes;
    this.skipped = skipped;
  }

  /** Returns the settings that register a migration for a class, in the order of precedence. */
  public static List<String> settingsOf(Config config, String className) {
    return sections(config)
        .map(it -> it + "." + ConfigUtil.quoteString(className))
        .filter(config::hasPath)
        .toList();
  }

  static boolean areRegistered(Config config) {
    return sections(config).anyMatch(it -> !config.getObject(it).isEmpty());
  }

  /** Pekko reads the common section, and that of each serializer's binding. */
  private static Stream<String> sections(Config config) {
    Stream<String> ofBindings =
        config.getObject(JACKSON).keySet().stream()
            .sorted()
            .map(it -> ConfigUtil.joinPath(it, "migrations"))
            .map(it -> JACKSON + "." + it);
    return Stream.concat(Stream.of(SETTING, OF_JSON_BINDING), ofBindings)
        .filter(config::hasPath)
        .distinct();
  }

  private static String settingOf(Config config, Class<?> type) {
    return settingsOf(config, type.getName()).getFirst();
  }

  /** Warns of each registered migration that Troupe does not apply to the values that it stores. */
  void reportUnapplied(Config config, Trace trace) {
    var unapplied = new ArrayList<>(skipped);
    for (Versions it :
        Stream.concat(Stream.of(declared), subtypes.stream().map(Subtype::versions)).toList()) {
      String ofJson = key(OF_JSON_BINDING, it.type());
      if (config.hasPath(ofJson)) {
        String used = config.getString(settingOf(config, it.type()));
        String other = config.getString(ofJson);
        if (!used.equals(other)) {
          trace.emit(
              "migrations-differ", "type", it.type().getName(), "used", used, "other", other);
        }
      }
      if (it.isUnapplied()) {
        unapplied.add(it.type());
      }
    }
    for (Class<?> type : unapplied) {
      trace.emit(
          "migration-not-applied", "type", type.getName(), "setting", settingOf(config, type));
    }
  }

  /** Returns only the migrations that Troupe applies to the values that it stores. */
  Migrations applied() {
    if (subtypes.isEmpty() && !declared.isUnapplied()) {
      return this;
    }
    return new Migrations(
        declared.isUnapplied() ? Versions.FIRST : declared,
        subtypes.stream().filter(it -> !it.versions().isUnapplied()).toList(),
        List.of());
  }

  /** Returns the JSON of a whole value of this version in the current form. It may modify it. */
  public JsonNode migrate(int version, JsonNode json) {
    return ofJson(json).migrate(version, json);
  }

  /**
   * @throws SettingsException if a migration cannot be created or applied
   */
  static Migrations from(Config config, ClassLoader loader, ObjectMapper mapper, JavaType type) {
    Class<?> raw = type.getRawClass();
    var own = settingsOf(config, raw.getName()).stream().findFirst().map(config::getString);
    var subtypes = new ArrayList<Subtype>();
    var skipped = new ArrayList<Class<?>>();
    if (!type.isFinal() && raw.getClassLoader() != null) {
      var names = new TreeSet<String>();
      sections(config).forEach(it -> names.addAll(config.getObject(it).keySet()));
      for (String name : names) {
        Class<?> subtype = load(name, loader).filter(raw::isAssignableFrom).orElse(raw);
        Optional<TypeDeserializer> ids = subtype == raw ? Optional.empty() : typeIds(mapper, type);
        if (ids.isEmpty()) {
          continue;
        }
        boolean differs =
            own.isPresent() && !own.get().equals(config.getString(settingOf(config, subtype)));
        boolean isUnstated = isUnstated(config, subtype);
        if (isUnstated && (own.isEmpty() ? ids.get().getTypeInclusion() == null : differs)) {
          skipped.add(subtype);
        } else if (own.isEmpty() || (!isUnstated && isUnstated(config, raw))) {
          subtypes.add(
              new Subtype(
                  versions(config, loader, subtype),
                  recognizing(config, mapper, ids.get(), subtype)));
        } else if (differs) {
          throw SettingsException.of(
              config,
              settingOf(config, subtype),
              "%s has another migration, and a value has only one version: register the same one for both"
                  .formatted(raw.getName()));
        }
      }
    }
    return new Migrations(
        own.isPresent() ? versions(config, loader, raw) : Versions.FIRST, subtypes, skipped);
  }

  /**
   * Returns whether a class's migration is only in the section of a binding, without a stated
   * version. Release 0.5 ignored it, so it must neither displace nor contradict another migration.
   */
  private static boolean isUnstated(Config config, Class<?> type) {
    return !config.hasPath(key(SETTING, type)) && !config.hasPath(key(UNMARKED, type));
  }

  Versions declared() {
    return declared;
  }

  Versions ofClass(Class<?> type) {
    return find(it -> it.versions().type() == type);
  }

  Versions ofJson(JsonNode json) {
    return find(it -> it.isWrittenAs().test(json));
  }

  private Versions find(Predicate<Subtype> matches) {
    return subtypes.stream().filter(matches).map(Subtype::versions).findFirst().orElse(declared);
  }

  /** Pekko's settings may name a class that was renamed since. */
  private static Optional<Class<?>> load(String name, ClassLoader loader) {
    try {
      return Optional.of(Class.forName(name, false, loader));
    } catch (ClassNotFoundException formerName) {
      return Optional.empty();
    }
  }

  private static Optional<TypeDeserializer> typeIds(ObjectMapper mapper, JavaType type) {
    try {
      return Optional.ofNullable(mapper.getDeserializationConfig().findTypeDeserializer(type));
    } catch (JsonMappingException e) {
      throw new IllegalArgumentException(type.toCanonical() + " cannot be read: " + e, e);
    }
  }

  private static Predicate<JsonNode> recognizing(
      Config config, ObjectMapper mapper, TypeDeserializer ids, Class<?> type) {
    if (ids.getTypeInclusion() == null) {
      throw SettingsException.of(
          config,
          settingOf(config, type),
          "its JSON has no type id: register the migration for the declared supertype too");
    }
    return json -> classOf(json, mapper, ids) == type;
  }

  /** Resolves the type id as reading will, with former names and the default class. */
  private static @Nullable Class<?> classOf(
      JsonNode json, ObjectMapper mapper, TypeDeserializer ids) {
    String id =
        switch (ids.getTypeInclusion()) {
          case WRAPPER_OBJECT ->
              json.propertyStream().map(Map.Entry::getKey).findFirst().orElse("");
          case WRAPPER_ARRAY -> json.path(0).asText();
          default -> json.path(ids.getPropertyName()).asText();
        };
    try {
      JavaType found =
          id.isEmpty() ? null : ids.getTypeIdResolver().typeFromId(Mappers.context(mapper), id);
      return found == null ? ids.getDefaultImpl() : found.getRawClass();
    } catch (IOException unknownClass) {
      return ids.getDefaultImpl();
    }
  }

  private static Versions versions(Config config, ClassLoader loader, Class<?> type) {
    JacksonMigration migration = create(config, settingOf(config, type), loader);
    boolean isOfBinding = !config.hasPath(key(SETTING, type));
    String key = key(UNMARKED, type);
    if (!config.hasPath(key)) {
      return new Versions(type, Optional.of(migration), OptionalInt.empty(), isOfBinding);
    }
    int version = config.getInt(key);
    if (version < 1 || version > migration.supportedForwardVersion()) {
      throw SettingsException.of(
          config, key, "use a version from 1 to " + migration.supportedForwardVersion());
    }
    return new Versions(type, Optional.of(migration), OptionalInt.of(version), isOfBinding);
  }

  private static JacksonMigration create(Config config, String key, ClassLoader loader) {
    try {
      var found = Class.forName(config.getString(key), true, loader);
      var constructor = found.asSubclass(JacksonMigration.class).getDeclaredConstructor();
      constructor.setAccessible(true);
      return constructor.newInstance();
    } catch (ReflectiveOperationException | ClassCastException e) {
      throw SettingsException.of(
          config, key, "name a JacksonMigration with a constructor without parameters: " + e);
    }
  }

  static String key(String block, Class<?> type) {
    return block + "." + ConfigUtil.quoteString(type.getName());
  }
}
