package dev.troupe.core.codec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.typesafe.config.ConfigFactory;
import dev.troupe.core.codec.GeneratedType.Change;
import dev.troupe.core.extension.JsonValues;
import dev.troupe.core.extension.JsonValues.UnreadableException;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.apache.pekko.actor.BootstrapSetup;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.serialization.SerializationExtension;
import org.apache.pekko.serialization.jackson.JacksonMigration;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Random types, and changes of them. Values are compared by their text, which shows their order.
 */
class CodecPropertyTest {
  private static final int FIRST_SEED = Integer.getInteger("troupe.first-seed", 0);
  private static final List<GeneratedType> TYPES =
      IntStream.range(FIRST_SEED, FIRST_SEED + Integer.getInteger("troupe.seeds", 70))
          .mapToObj(GeneratedType::new)
          .toList();

  private static URLClassLoader loader;
  private static ActorSystem<Void> system;

  /** It keeps the form, so that only the stored version tells whether it must run. */
  public static final class ToCents extends JacksonMigration {
    @Override
    public int currentVersion() {
      return 2;
    }

    @Override
    public JsonNode transform(int from, JsonNode json) {
      ((ArrayNode) json.get("counts")).removeIf(it -> it.asInt() == 0);
      return ((ObjectNode) json).put("price", 100 * json.get("price").asLong());
    }
  }

  @BeforeAll
  static void compile(@TempDir Path folder) throws IOException {
    var arguments = new ArrayList<>(List.of("-parameters", "-proc:none", "-d", folder.toString()));
    var settings = new StringBuilder();
    for (GeneratedType type : TYPES) {
      arguments.add(
          Files.writeString(folder.resolve(type.name + ".java"), type.source()).toString());
      for (String migrated : migratedClasses(type)) {
        settings.append(
            "%s.\"%s$New$%s\" = \"%s\"\n"
                .formatted(Migrations.SETTING, type.name, migrated, ToCents.class.getName()));
      }
    }
    var javac = ToolProvider.getSystemJavaCompiler();
    assertThat(javac.run(null, null, null, arguments.toArray(String[]::new))).isZero();
    loader = new URLClassLoader(new URL[] {folder.toUri().toURL()}, Codec.class.getClassLoader());
    var config = ConfigFactory.load(ConfigFactory.parseString(settings.toString()));
    system =
        ActorSystem.create(
            Behaviors.empty(), "codec", BootstrapSetup.create(config).withClassloader(loader));
  }

  /** Pekko's serializer needs one for the value's own class in either case. */
  private static List<String> migratedClasses(GeneratedType type) {
    return switch (type.change) {
      case MIGRATION_OF_THE_CLASS -> List.of("Value");
      case MIGRATION_OF_THE_SUPERTYPE -> List.of("Value", "Declared");
      default -> List.of();
    };
  }

  @AfterAll
  static void stop() throws IOException {
    system.terminate();
    system.getWhenTerminated().toCompletableFuture().join();
    loader.close();
  }

  private record Release(JsonValues<Object> values, Object value) {
    @SuppressWarnings("unchecked") // The generated classes have no static types here.
    static Release of(GeneratedType type, String name) throws ReflectiveOperationException {
      String release = type.name + "$" + name;
      var declared = loader.loadClass(release + (type.declaresSupertype ? "$Declared" : "$Value"));
      return new Release(
          JsonValues.of(system, (Class<Object>) declared),
          loader.loadClass(release).getMethod("value").invoke(null));
    }

    String json() {
      return values.write(value);
    }

    String read(String json) {
      return values.readOfAnyBuild(json).toString();
    }
  }

  static Stream<Named<GeneratedType>> all() {
    return TYPES.stream().map(it -> Named.of(it.name + " with " + it.change, it));
  }

  static Stream<Named<GeneratedType>> migrated() {
    return all().filter(it -> it.getPayload().migrates());
  }

  static Stream<Named<GeneratedType>> unmigrated() {
    return all().filter(it -> !it.getPayload().migrates());
  }

  @ParameterizedTest
  @MethodSource("all")
  void valueReadsBackAsItWasWritten(GeneratedType type) throws ReflectiveOperationException {
    for (Release it : List.of(Release.of(type, "Old"), Release.of(type, "New"))) {
      assertThat(it.read(it.json())).isEqualTo(it.value().toString());
    }
  }

  @ParameterizedTest
  @MethodSource("unmigrated")
  void codeOfAnotherReleaseGetsNoInventedOrLostField(GeneratedType type)
      throws ReflectiveOperationException {
    var old = Release.of(type, "Old");
    var next = Release.of(type, "New");
    boolean isHarmless =
        type.change == Change.HELPER_METHOD || type.change == Change.EMPTY_OPTIONAL_FIELD;

    if (isHarmless) {
      assertThat(next.read(old.json())).isEqualTo(next.value().toString());
      assertThat(old.read(next.json())).isEqualTo(old.value().toString());
    } else {
      assertThatThrownBy(() -> old.read(next.json())).isInstanceOf(UnreadableException.class);
    }
    if (type.change == Change.PRIMITIVE_FIELD) {
      assertThatThrownBy(() -> next.values().read(old.json()))
          .hasMessageContaining("JacksonMigration");
    }
    if (type.change == Change.RENAMED_FIELD) {
      assertThatThrownBy(() -> next.read(old.json())).isInstanceOf(UnreadableException.class);
    }
    String updated = old.values().updateOfAnyBuild(next.json(), it -> it);
    assertThat(next.read(updated)).isEqualTo(next.value().toString());
  }

  @ParameterizedTest
  @MethodSource("migrated")
  void migrationAppliesWherePekkosSerializerAppliesIt(GeneratedType type)
      throws ReflectiveOperationException {
    var old = Release.of(type, "Old");
    var next = Release.of(type, "New");
    var pekko = SerializationExtension.get(system);
    Object expected =
        pekko
            .deserialize(
                pekko.serialize(old.value()).get(),
                pekko.findSerializerFor(old.value()).identifier(),
                next.value().getClass().getName())
            .get();

    assertThat(next.read(old.json()))
        .isEqualTo(expected.toString())
        .isNotEqualTo(next.value().toString());
    assertThatThrownBy(() -> old.read(next.json())).hasMessageContaining("it has version 2");
    assertThatThrownBy(() -> next.read(old.json().strip()))
        .hasMessageContaining(Migrations.UNMARKED);
  }
}
