package dev.troupe.core.codec;

import com.typesafe.config.Config;
import java.util.List;

/**
 * Finds the migrations that a codec does not apply, because their class is inside its values.
 *
 * <p>Only a whole value has a version. So the JSON of a nested class is the same whether it was
 * stored before or after its migration, and a read can neither convert nor refuse the older form.
 */
final class NestedMigrations {
  private NestedMigrations() {}

  /** A migration of the whole value is responsible for all its parts. */
  static List<ValueWarnings.Warning> warnings(Codec<?> codec, Config config) {
    boolean canHaveMigration = codec.type().getRawClass().getClassLoader() != null;
    if (!canHaveMigration
        || !Migrations.areRegistered(config)
        || codec.migrations().declared().migration().isPresent()) {
      return List.of();
    }
    return parts(codec).stream()
        .filter(it -> codec.migrations().ofClass(it.whole()).migration().isEmpty())
        .map(it -> it.type().getName())
        .distinct()
        .filter(name -> !Migrations.settingsOf(config, name).isEmpty())
        .map(ValueWarnings.Warning::nestedMigration)
        .toList();
  }

  private static List<Shape.Part> parts(Codec<?> codec) {
    try {
      return new Shape(codec).parts();
    } catch (RuntimeException undescribable) {
      return List.of(); // A warning must not keep a type from being used.
    }
  }
}
