package dev.troupe.simulation.pekko;

import java.io.IOException;
import java.net.URL;
import java.util.Collections;
import java.util.Enumeration;

/**
 * Hides resources that every ActorSystem would read again: jar manifests, for Pekko's version
 * check, and {@code reference.conf}, which {@link SystemConfig} has already merged.
 */
final class QuietClassLoader extends ClassLoader {

  QuietClassLoader(ClassLoader parent) {
    super(parent);
  }

  @Override
  public Enumeration<URL> getResources(String name) throws IOException {
    return name.equals("META-INF/MANIFEST.MF") || name.equals("reference.conf")
        ? Collections.emptyEnumeration()
        : super.getResources(name);
  }
}
