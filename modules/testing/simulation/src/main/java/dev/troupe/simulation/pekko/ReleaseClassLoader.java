package dev.troupe.simulation.pekko;

import dev.troupe.simulation.guard.Guard;
import java.io.UncheckedIOException;
import java.net.MalformedURLException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import org.apiguardian.api.API;

/**
 * Loads an application's package from another build. It never asks its parent for a class of that
 * package: an old node must not find a class that only the new build has.
 */
@API(status = API.Status.INTERNAL)
public final class ReleaseClassLoader extends URLClassLoader {

  private final String prefix;

  /**
   * @param mainClass a class in the application's top package
   */
  public ReleaseClassLoader(Path classes, String mainClass) {
    super(new URL[] {url(classes)}, ofTest());
    if (!mainClass.contains(".")) {
      throw new IllegalArgumentException(
          "the class '%s' has no package: give its fully qualified name".formatted(mainClass));
    }
    prefix = mainClass.substring(0, mainClass.lastIndexOf('.') + 1);
  }

  /**
   * Returns the loader of the test's classes, which the source launcher keeps off the class path.
   */
  public static ClassLoader ofTest() {
    ClassLoader context = Thread.currentThread().getContextClassLoader();
    return Guard.isVisibleTo(context) ? context : ReleaseClassLoader.class.getClassLoader();
  }

  private static URL url(Path classes) {
    try {
      return classes.toUri().toURL();
    } catch (MalformedURLException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
    if (!name.startsWith(prefix)) {
      return super.loadClass(name, resolve);
    }
    synchronized (getClassLoadingLock(name)) {
      Class<?> loaded = findLoadedClass(name);
      return loaded == null ? findClass(name) : loaded;
    }
  }
}
