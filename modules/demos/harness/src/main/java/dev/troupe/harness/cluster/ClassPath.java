package dev.troupe.harness.cluster;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * The class path of a node: library jars first, always in the same order, then Troupe's own jars
 * and folders. A class-data archive covers a prefix of the class path, so frequently rebuilt
 * entries must come last.
 *
 * @param libraries the third-party jars, sorted
 * @param own Troupe's jars and class folders
 */
public record ClassPath(List<Path> libraries, List<Path> own) {

  /** The class path of this JVM: inside Maven's tests, the one that Surefire hides in a jar. */
  public static ClassPath ofThisJvm() {
    return parse(inOriginalOrder());
  }

  /** Returns this JVM's class path with absolute paths. Its order decides which resource wins. */
  static String inOriginalOrder() {
    String path =
        System.getProperty("surefire.test.class.path", System.getProperty("java.class.path"));
    return join(
        Stream.of(path.split(File.pathSeparator)).map(it -> Path.of(it).toAbsolutePath()).toList());
  }

  static ClassPath parse(String path) {
    List<Path> libraries = new ArrayList<>();
    List<Path> own = new ArrayList<>();
    for (String entry : path.split(File.pathSeparator)) {
      Path file = Path.of(entry).toAbsolutePath();
      String name = file.getFileName().toString();
      if (!name.endsWith(".jar") || name.startsWith("troupe-")) {
        if (Files.exists(file)) {
          own.add(file);
        }
      } else {
        libraries.add(file);
      }
    }
    libraries.sort(null);
    return new ClassPath(List.copyOf(libraries), List.copyOf(own));
  }

  public String joined() {
    return join(Stream.concat(libraries.stream(), own.stream()).toList());
  }

  String joinedLibraries() {
    return join(libraries);
  }

  private static String join(List<Path> files) {
    return String.join(File.pathSeparator, files.stream().map(Path::toString).toList());
  }
}
