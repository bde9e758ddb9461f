package dev.troupe.mutants;

import java.io.File;
import java.io.IOException;
import java.io.Reader;
import java.io.UncheckedIOException;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A module that Maven has built. Maven writes how to run its tests into {@code
 * target/tests.properties}; see {@code conf/build}.
 *
 * @param root the project's root directory, as an absolute path
 */
record BuiltModule(Path root, String name) {

  /** Matches Troupe's own jars, which can be older than the compiled classes. */
  private static final Pattern OURS = Pattern.compile("troupe-([a-z-]+)-\\d[^/]*?(-tests)?\\.jar");

  Path folder() {
    return Modules.of(root).getOrDefault(name, root.resolve("modules").resolve(name));
  }

  Path sources() {
    return folder().resolve("src/main/java");
  }

  Path classes() {
    return folder().resolve("target/classes");
  }

  /** Returns the class path of the module's tests. */
  List<Path> classPath() {
    var path = new ArrayList<Path>();
    path.add(folder().resolve("target/test-classes"));
    path.add(classes());
    for (String entry : property("class-path").split(File.pathSeparator)) {
      path.add(newest(Path.of(entry)));
    }
    return path;
  }

  /** Returns the JVM flags of the module's tests. */
  List<String> flags() {
    var flags = new ArrayList<>(List.of(property("jvm").strip().split("\\s+")));
    flags.add("-ea"); // as Surefire does
    return flags;
  }

  /** Returns the Java release that the module is compiled for. */
  String release() {
    return property("release");
  }

  /**
   * Returns the source file of a test class.
   *
   * @throws MutantException unless there is exactly one
   */
  Path test(String simpleName) {
    Path tests = folder().resolve("src/test/java");
    try (Stream<Path> files = Files.walk(tests, FileVisitOption.FOLLOW_LINKS)) {
      var found =
          files
              .filter(file -> file.getFileName().toString().equals(simpleName + ".java"))
              .sorted()
              .toList();
      if (found.size() == 1) {
        return found.getFirst();
      }
      throw new MutantException(
          "module %s has %d test classes of the name %s, a killer needs one"
              .formatted(name, found.size(), simpleName));
    } catch (IOException e) {
      throw new UncheckedIOException("module %s has no tests: %s".formatted(name, e), e);
    }
  }

  /** Returns the qualified name of a test class. */
  String testClass(String simpleName) {
    String file = folder().resolve("src/test/java").relativize(test(simpleName)).toString();
    return file.substring(0, file.length() - ".java".length()).replace(File.separatorChar, '.');
  }

  private Path newest(Path entry) {
    Matcher ours = OURS.matcher(entry.getFileName().toString());
    return ours.matches()
        ? new BuiltModule(root, ours.group(1))
            .folder()
            .resolve(ours.group(2) == null ? "target/classes" : "target/test-classes")
        : entry;
  }

  private String property(String key) {
    Path file = folder().resolve("target/tests.properties");
    var properties = new Properties();
    try (Reader in = Files.newBufferedReader(file)) {
      properties.load(in);
    } catch (IOException e) {
      throw new MutantException(
          "%s cannot be read (%s): build the tests first, mvn -q test-compile".formatted(file, e),
          e);
    }
    return properties.getProperty(key, "");
  }
}
