package dev.troupe.core.extension;

import dev.troupe.core.codec.Codec;
import dev.troupe.core.codec.Shape;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeSet;

/**
 * Finds the values that contain a class with a new migration, and have no new one themselves. A
 * migration applies only to a whole value, so that class would be read there in its older form.
 */
final class NestedMigrationCheck {
  /** The recorded types whose version has risen, or that of one of their subtypes. */
  private final Set<String> migrated = new TreeSet<>();

  /**
   * @param recorded the shapes in the file, by type
   */
  NestedMigrationCheck(SortedMap<String, SortedMap<String, String>> recorded, List<Codec<?>> used) {
    for (Codec<?> codec : used) {
      var before = recorded.get(codec.type().toCanonical());
      if (before != null) {
        var now = new Shape(codec).paths();
        if (before.keySet().stream().anyMatch(path -> isMigrated(before, now, path))) {
          migrated.add(codec.type().getRawClass().getName());
        }
      }
    }
  }

  /** Returns one problem for each recorded path of this type that has such a class. */
  List<String> problems(SortedMap<String, String> before, Codec<?> codec) {
    if (codec.type().getRawClass().getClassLoader() == null) {
      return List.of(); // A reply such as a List can have no migration.
    }
    var shape = new Shape(codec);
    return shape.parts().stream()
        .filter(it -> migrated.contains(it.type().getName()) && before.containsKey(it.path()))
        .filter(it -> it.type() != codec.type().getRawClass())
        .filter(it -> !isMigrated(before, shape.paths(), it.path()))
        .map(
            it ->
                "%s is a %s, whose new migration does not apply inside another value: migrate the enclosing type too"
                    .formatted(it.path(), it.type().getName()))
        .toList();
  }

  private static boolean isMigrated(
      SortedMap<String, String> before, SortedMap<String, String> now, String path) {
    return MigrationCheck.version(before, path) < MigrationCheck.version(now, path);
  }
}
