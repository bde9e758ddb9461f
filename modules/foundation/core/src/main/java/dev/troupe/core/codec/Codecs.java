package dev.troupe.core.codec;

import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.troupe.core.actor.PerSystem;
import dev.troupe.core.monitoring.Monitoring;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.serialization.jackson.JacksonObjectMapperProvider;
import org.apiguardian.api.API;

/** Creates the codecs of an actor system, and knows the types that are in use. Thread-safe. */
@API(status = API.Status.INTERNAL)
public final class Codecs {
  private static final PerSystem<Codecs> INSTANCE = new PerSystem<>(Codecs::new);

  private final ActorSystem<?> system;
  private final ObjectMapper mapper;
  private final ObjectMapper forScala;
  private final Map<String, Codec<?>> used = new ConcurrentSkipListMap<>();
  private final Map<String, Migrations> migrations = new ConcurrentSkipListMap<>();

  /** Each call of a step asks for a codec, and reading the settings is slow. */
  private final Set<String> checkedTypes = new ConcurrentSkipListSet<>();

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

  /** Returns a copy of that mapper for values that go to other systems. */
  public ObjectMapper plainMapper() {
    return applicationMapper().copy().registerModules(SqlDates.module(), Jackson3Trees.module());
  }

  /** Returns that mapper without the defaults that change values. Copy it to modify it. */
  public ObjectMapper mapper(Class<?> type) {
    return scala.Product.class.isAssignableFrom(type) ? forScala : mapper;
  }

  /**
   * Returns the codec of a type, with the migrations that are configured for it.
   *
   * @param initial supplies the top-level fields that stored values lack
   */
  public <T> Codec<T> of(ObjectMapper with, JavaType type, Codec.Use use, Optional<T> initial) {
    var all = use == Codec.Use.PLAIN ? Migrations.NONE : migrations(type);
    // A check of compatibility must not rely on a migration that the stored values do not get.
    register(new Codec<>(with, type, use, all.applied(), initial));
    Consumer<ValueWarnings.Warning> warnings =
        it -> ValueWarnings.of(system).report(type.toCanonical(), it);
    var codec = new Codec<>(with, type, use, all, initial, warnings);
    if (use != Codec.Use.PLAIN && checkedTypes.add(type.toCanonical())) {
      all.reportUnapplied(system.settings().config(), Monitoring.get(system));
      NestedMigrations.warnings(codec, system.settings().config()).forEach(warnings);
    }
    return codec;
  }

  /** Adds a class that only Pekko's serializer stores to the types that are {@link #used}. */
  public void list(Class<?> type) {
    JavaType listed = mapper.constructType(type);
    register(
        new Codec<>(mapper(type), listed, Codec.Use.COPIED, migrations(listed), Optional.empty()));
  }

  /**
   * Returns the JSON of a successful call's result, and logs a warning if it reads back
   * differently.
   *
   * @throws IllegalArgumentException if it cannot be read at all
   */
  public <T> Decoded<T> encodeResult(Codec<T> codec, T result) {
    return codec.encodeResult(
        result,
        reason ->
            Monitoring.get(system)
                .emit("result-differs", "type", codec.type().toCanonical(), "reason", reason));
  }

  private void register(Codec<?> codec) {
    used.merge(
        codec.type().toCanonical(),
        codec,
        (first, next) -> first.initial().isEmpty() ? first : next);
  }

  private Migrations migrations(JavaType type) {
    return migrations.computeIfAbsent(
        type.toCanonical(),
        any ->
            Migrations.from(
                system.settings().config(), system.dynamicAccess().classLoader(), mapper, type));
  }

  ActorSystem<?> system() {
    return system;
  }

  /** Returns a codec for each type that was used so far. */
  public List<Codec<?>> used() {
    return List.copyOf(used.values());
  }
}
