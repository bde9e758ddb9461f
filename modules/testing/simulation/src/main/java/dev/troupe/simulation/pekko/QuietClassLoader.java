package dev.troupe.simulation.pekko;

import java.io.IOException;
import java.net.URL;
import java.util.Collections;
import java.util.Enumeration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Hides resources that every ActorSystem would read again: jar manifests, for Pekko's version
 * check, and {@code reference.conf}, which {@link SystemConfig} has already merged.
 */
final class QuietClassLoader extends ClassLoader {

  /**
   * Each ActorSystem looks for the same absent classes, such as the Scala objects of extensions.
   */
  private final Set<String> absent = ConcurrentHashMap.newKeySet();

  QuietClassLoader(ClassLoader parent) {
    super(parent);
  }

  @Override
  protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
    if (absent.contains(name)) {
      throw new ClassNotFoundException(name);
    }
    try {
      return getParent().loadClass(name);
    } catch (ClassNotFoundException e) {
      absent.add(name);
      throw e;
    }
  }

  @Override
  public Enumeration<URL> getResources(String name) throws IOException {
    return name.equals("META-INF/MANIFEST.MF") || name.equals("reference.conf")
        ? Collections.emptyEnumeration()
        : super.getResources(name);
  }
}
