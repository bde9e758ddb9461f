package dev.troupe.simulation.pekko;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import java.util.Collections;
import java.util.Optional;
import java.util.SortedMap;
import java.util.concurrent.ConcurrentSkipListMap;
import org.apiguardian.api.API;

/**
 * Returns the settings of a workload's node to code that loads them again, as {@code config.file}
 * does on a real JVM. {@code ProcessSites} inserts these calls in place of {@link ConfigFactory}'s.
 * Anywhere else they have their usual effect. Thread-safe.
 */
@API(status = API.Status.INTERNAL)
public final class LoadedSettings {
  private static final SortedMap<String, Config> OF_CLASSES = new ConcurrentSkipListMap<>();

  private LoadedSettings() {}

  public static Config load() {
    return ofNode().orElseGet(ConfigFactory::load);
  }

  public static Config load(ClassLoader loader) {
    return ofNode().orElseGet(() -> ConfigFactory.load(loader));
  }

  public static Config defaultApplication() {
    return ofNode().orElseGet(ConfigFactory::defaultApplication);
  }

  /** Returns, by class, what its static initializer has got. It keeps that in all later runs. */
  public static SortedMap<String, Config> ofInitializers() {
    return Collections.unmodifiableSortedMap(OF_CLASSES);
  }

  private static Optional<Config> ofNode() {
    Optional<Config> settings =
        Optional.ofNullable(Incarnation.running())
            .flatMap(Incarnation::loadedSettings)
            .map(it -> it.withFallback(ConfigFactory.systemProperties()));
    settings.ifPresent(it -> initializer().ifPresent(type -> OF_CLASSES.put(type, it)));
    return settings;
  }

  private static Optional<String> initializer() {
    return StackWalker.getInstance()
        .walk(frames -> frames.filter(it -> it.getMethodName().equals("<clinit>")).findFirst())
        .map(StackWalker.StackFrame::getClassName);
  }
}
