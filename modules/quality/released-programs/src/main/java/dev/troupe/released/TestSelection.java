package dev.troupe.released;

import com.tngtech.archunit.core.domain.JavaAnnotation;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaMember;
import com.tngtech.archunit.core.domain.JavaModifier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Decides for each test of a release whether it can run against the libraries of a later build. */
final class TestSelection {

  enum Decision {
    RUNS("use only the public API, and run"),
    USES_INTERNALS("use internal classes or members, themselves or through a helper"),
    CANNOT_LOAD("share a class with code that uses an internal class which no longer exists"),
    NOT_OF_A_LIBRARY("test the node, the command or the demos, whose classes are not API");

    final String description;

    Decision(String description) {
      this.description = description;
    }
  }

  private static final Pattern TEST = Pattern.compile("\\w*Test|TestFactory");
  private static final Pattern LIFECYCLE = Pattern.compile("(Before|After)(All|Each)");
  private static final Pattern ARGUMENTS = Pattern.compile("(Method|Field)Source");

  private final ReleasedClasses release;
  private final List<Path> currentClasses;
  private final Map<JavaClass, Boolean> loadable = new HashMap<>();

  private TestSelection(Checkout release, Checkout current) throws IOException {
    this.release = new ReleasedClasses(release);
    this.currentClasses = current.folders(current.modules(), Checkout.CLASSES);
  }

  static SortedMap<TestName, Decision> of(Checkout release, Checkout current) throws IOException {
    var selection = new TestSelection(release, current);
    var decisions = new TreeMap<TestName, Decision>();
    for (JavaClass type : selection.release.testCode().filter(TestSelection::isRun).toList()) {
      testsOf(type)
          .forEach(
              (method, code) ->
                  decisions.put(
                      new TestName(type.getName(), method), selection.decide(type, code)));
    }
    return decisions;
  }

  /** Returns whether Surefire runs this class. */
  private static boolean isRun(JavaClass type) {
    return type.isTopLevelClass()
        && type.getName().endsWith("Test")
        && !type.getModifiers().contains(JavaModifier.ABSTRACT);
  }

  /** Groups the test methods by name. A class without any is a suite, and counts as one test. */
  private static Map<String, List<JavaMember>> testsOf(JavaClass type) {
    var tests = new TreeMap<String, List<JavaMember>>();
    type.getAllMethods().stream()
        .filter(it -> annotations(it, TEST).findAny().isPresent())
        .forEach(it -> tests.computeIfAbsent(it.getName(), name -> new ArrayList<>()).add(it));
    return tests.isEmpty() ? Map.of("", List.copyOf(type.getMethods())) : tests;
  }

  private Decision decide(JavaClass type, List<JavaMember> test) {
    if (release.isTestOfApplication(type)) {
      return Decision.NOT_OF_A_LIBRARY;
    }
    var code = new ReachableCode(release, calledByJUnit(type, test));
    if (code.usesInternals()) {
      return Decision.USES_INTERNALS;
    }
    return code.classes().stream().allMatch(this::canLoad) ? Decision.RUNS : Decision.CANNOT_LOAD;
  }

  private static Collection<JavaMember> calledByJUnit(JavaClass type, List<JavaMember> test) {
    var called = new ArrayList<>(test);
    called.addAll(type.getConstructors());
    List<String> sources = test.stream().flatMap(TestSelection::sourcesOfArguments).toList();
    for (JavaMember member : type.getAllMembers()) {
      if (sources.contains(member.getName())
          || annotations(member, LIFECYCLE).findAny().isPresent()) {
        called.add(member);
      }
    }
    return called;
  }

  private static Stream<String> sourcesOfArguments(JavaMember test) {
    return annotations(test, ARGUMENTS)
        .flatMap(
            source ->
                source.get("value").orElse(null) instanceof String[] names && names.length > 0
                    ? Stream.of(names)
                    : Stream.of(test.getName()));
  }

  private static Stream<? extends JavaAnnotation<?>> annotations(JavaMember member, Pattern name) {
    return member.getAnnotations().stream()
        .filter(it -> name.matcher(it.getRawType().getSimpleName()).matches());
  }

  /**
   * Reflection and the bytecode verifier load the types of all methods of a class, also of those
   * that never run. A missing type of the public API is no reason to omit a test: it has to fail.
   */
  private boolean canLoad(JavaClass testCode) {
    return loadable.computeIfAbsent(
        testCode,
        type ->
            type.getDirectDependenciesFromSelf().stream()
                .map(it -> it.getTargetClass().getBaseComponentType())
                .distinct()
                .filter(release::isInternal)
                .allMatch(this::stillExists));
  }

  private boolean stillExists(JavaClass type) {
    String file = type.getName().replace('.', '/') + ".class";
    return currentClasses.stream().anyMatch(it -> Files.exists(it.resolve(file)));
  }
}
