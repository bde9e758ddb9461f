package dev.troupe.journal.rows;

import java.util.Optional;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apiguardian.api.API;

/** Finds the class of a journal plugin, because its section can have any name. */
@API(status = API.Status.INTERNAL)
public final class JournalClass {
  private JournalClass() {}

  /**
   * Returns the class that a plugin's section names.
   *
   * @param plugin empty for the default journal
   * @return empty if the plugin does not exist, which Pekko reports when an actor uses it
   */
  public static Optional<Class<?>> of(ActorSystem<?> system, String plugin) {
    var config = system.settings().config();
    String section =
        plugin.isEmpty() ? config.getString("pekko.persistence.journal.plugin") : plugin;
    if (section.isEmpty() || !config.hasPath(section + ".class")) {
      return Optional.empty();
    }
    try {
      return Optional.of(
          system.dynamicAccess().classLoader().loadClass(config.getString(section + ".class")));
    } catch (ClassNotFoundException missing) {
      return Optional.empty();
    }
  }

  /** Creates the class that an annotation of a plugin names. */
  static <T> T create(Class<T> type, ActorSystem<?> system) {
    try {
      return type.getConstructor(ActorSystem.class).newInstance(system);
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException("Cannot create " + type.getName(), e);
    }
  }
}
