package dev.troupe.core.extension;

import com.typesafe.config.Config;
import dev.troupe.core.codec.Codec;
import dev.troupe.core.codec.Migrations;
import java.util.Collection;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * The classes that were ever listed in a call of {@link Compatibility#check}. Pekko's serializer
 * stores them: it writes their names, and reads an absent collection as null.
 */
final class ListedClasses {
  static final String PREFIX = "class ";

  private final SortedSet<String> current = new TreeSet<>();
  private final SortedSet<String> gone = new TreeSet<>();

  /**
   * @param recorded the names of the uses in the file
   */
  ListedClasses(List<Class<?>> listed, Collection<String> recorded, List<Codec<?>> used) {
    listed.forEach(it -> current.add(it.getName()));
    List<String> usedNames = used.stream().map(it -> it.type().toCanonical()).toList();
    recorded.stream()
        .filter(it -> it.startsWith(PREFIX))
        .map(it -> it.substring(PREFIX.length()))
        .forEach(name -> (usedNames.contains(name) ? current : gone).add(name));
  }

  boolean contains(String type) {
    return current.contains(type);
  }

  void addTo(SortedMap<String, String> uses) {
    current.forEach(name -> uses.put(PREFIX + name, "stored with its name"));
  }

  List<String> problems(Config config) {
    return gone.stream()
        .filter(name -> Migrations.settingsOf(config, name).isEmpty())
        .map(
            name ->
                PREFIX
                    + name
                    + " is gone, but Pekko stores an event or state with the name of its class. Register a migration under the old name that overrides transformClassName. If it was never stored, delete its line")
        .toList();
  }
}
