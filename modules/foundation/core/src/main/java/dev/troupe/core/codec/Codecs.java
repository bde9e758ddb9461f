package dev.troupe.core.codec;

import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.typesafe.config.ConfigUtil;
import dev.troupe.core.actor.PerSystem;
import dev.troupe.core.monitoring.Monitoring;
import dev.troupe.core.settings.SettingsException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.serialization.jackson.JacksonMigration;
import org.apache.pekko.serialization.jackson.JacksonObjectMapperProvider;
import org.apiguardian.api.API;

/** Creates the codecs of an actor system, and knows the types that are in use. Thread-safe. */
@API(status = API.Status.INTERNAL)
public final class Codecs {
  static final String MIGRATIONS = "pekko.serialization.jackson.migrations";

  private static final PerSystem<Codecs> INSTANCE = new PerSystem<>(Codecs::new);

  private final ActorSystem<?> system;
  private final ObjectMapper mapper;
  private final ObjectMapper forScala;
  private final Map<String, Codec<?>> used = new ConcurrentSkipListMap<>();

  private Codecs(ActorSystem<?> system) {
    this.system = system;
    this.mapper = Mappers.lossless(applicationMapper());
    this.forScala = Mappers.forScala(applicationMapper());
  }

  public static Codecs get(ActorSystem<?> system) {
    return INSTANCE.in(system);
  }

  /** Returns Pekko's {@code jackson-json} mapper, as the application has set it up. */
  public ObjectMapper applicationMapper() {
    return JacksonObjectMapperProvider.get(system).getOrCreate("jackson-json", Optional.empty());
  }

  /** Returns that mapper without the defaults that change values. Copy it to modify it. */
  public ObjectMapper mapper(Class<?> type) {
    return scala.Product.class.isAssignableFrom(type) ? forScala : mapper;
  }

  /**
   * Returns the codec of a type, with the migration that is configured for its class.
   *
   * @param initial supplies the top-level fields that stored values lack
   */
  public <T> Codec<T> of(ObjectMapper with, JavaType type, Codec.Use use, Optional<T> initial) {
    var migration = use == Codec.Use.PLAIN ? Optional.<JacksonMigration>empty() : migration(type);
    var codec = new Codec<>(with, type, use, migration, initial, reason -> warn(type, reason));
    used.merge(
        type.toCanonical(), codec, (first, next) -> first.initial().isEmpty() ? first : next);
    return codec;
  }

  /** Returns a codec for each type that was used so far. */
  public List<Codec<?>> used() {
    return List.copyOf(used.values());
  }

  private Optional<JacksonMigration> migration(JavaType type) {
    var config = system.settings().config();
    String key = MIGRATIONS + "." + ConfigUtil.quoteString(type.getRawClass().getName());
    if (!config.hasPath(key)) {
      return Optional.empty();
    }
    try {
      var found = Class.forName(config.getString(key), true, system.dynamicAccess().classLoader());
      var constructor = found.asSubclass(JacksonMigration.class).getDeclaredConstructor();
      constructor.setAccessible(true);
      return Optional.of(constructor.newInstance());
    } catch (ReflectiveOperationException | ClassCastException e) {
      throw SettingsException.of(
          config, key, "name a JacksonMigration with a constructor without parameters: " + e);
    }
  }

  private void warn(JavaType type, String reason) {
    Monitoring.get(system).emit("value-differs", "type", type.toCanonical(), "reason", reason);
  }
}
