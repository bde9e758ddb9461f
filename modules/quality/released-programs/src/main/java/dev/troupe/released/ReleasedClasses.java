package dev.troupe.released;

import static com.tngtech.archunit.core.domain.JavaModifier.PROTECTED;
import static com.tngtech.archunit.core.domain.JavaModifier.PUBLIC;

import com.tngtech.archunit.ArchConfiguration;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaMember;
import com.tngtech.archunit.core.domain.properties.HasAnnotations;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apiguardian.api.API;

/** The compiled classes of a release. It says which are tests, and which are not public API. */
final class ReleasedClasses {

  private enum Origin {
    LIBRARY,
    LIBRARY_TESTS,
    /** The node, the command, the demos and the tools. */
    APPLICATION,
    APPLICATION_TESTS
  }

  private final JavaClasses classes;
  private final Map<JavaClass, Origin> origins = new HashMap<>();

  ReleasedClasses(Checkout release) throws IOException {
    List<Path> libraries = release.libraries();
    List<Path> others = release.modules().stream().filter(it -> !libraries.contains(it)).toList();
    var folders = new HashMap<Path, Origin>();
    release.folders(libraries, Checkout.CLASSES).forEach(it -> folders.put(it, Origin.LIBRARY));
    release.folders(others, Checkout.CLASSES).forEach(it -> folders.put(it, Origin.APPLICATION));
    release
        .folders(libraries, Checkout.TEST_CLASSES)
        .forEach(it -> folders.put(it, Origin.LIBRARY_TESTS));
    release
        .folders(others, Checkout.TEST_CLASSES)
        .forEach(it -> folders.put(it, Origin.APPLICATION_TESTS));

    ArchConfiguration.get().setResolveMissingDependenciesFromClassPath(false);
    classes = new ClassFileImporter().importPaths(folders.keySet());
    for (JavaClass type : classes) {
      Path file = Path.of(type.getSource().orElseThrow().getUri());
      folders.forEach(
          (folder, origin) -> {
            if (file.startsWith(folder.toAbsolutePath())) {
              origins.put(type, origin);
            }
          });
    }
  }

  /** Returns the classes of all tests and their helpers. */
  Stream<JavaClass> testCode() {
    return classes.stream().filter(this::isTestCode);
  }

  boolean isTestCode(JavaClass type) {
    return origins.get(type) == Origin.LIBRARY_TESTS || isTestOfApplication(type);
  }

  /** Returns whether this class belongs to the tests of a module that is not a library. */
  boolean isTestOfApplication(JavaClass type) {
    return origins.get(type) == Origin.APPLICATION_TESTS;
  }

  /** Returns whether this is one of Troupe's main classes, and a later release may change it. */
  boolean isInternal(JavaClass type) {
    Origin origin = origins.get(type.getBaseComponentType());
    return origin == Origin.APPLICATION
        || (origin == Origin.LIBRARY && !isApi(type.getBaseComponentType()));
  }

  /**
   * Returns whether this is a member of a library that a later release may change. It disregards
   * the declaring class, since a public class can inherit its API from an internal one.
   */
  boolean isInternal(JavaMember member) {
    return origins.get(member.getOwner()) == Origin.LIBRARY
        && (isMarkedInternal(member) || !isVisible(member));
  }

  static boolean isVisible(JavaMember member) {
    return member.getModifiers().contains(PUBLIC) || member.getModifiers().contains(PROTECTED);
  }

  private static boolean isApi(JavaClass type) {
    return type.getModifiers().contains(PUBLIC)
        && !isMarkedInternal(type)
        && !isMarkedInternal(type.getPackage())
        && type.getEnclosingClass().map(ReleasedClasses::isApi).orElse(true);
  }

  private static boolean isMarkedInternal(HasAnnotations<?> element) {
    return element
        .tryGetAnnotationOfType(API.class)
        .filter(it -> it.status() == API.Status.INTERNAL)
        .isPresent();
  }
}
