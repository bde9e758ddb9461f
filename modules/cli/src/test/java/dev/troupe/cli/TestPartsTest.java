package dev.troupe.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.cli.BareMachine.Ended;
import dev.troupe.mutants.Modules;
import dev.troupe.mutants.ProjectCopy;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks that the parts of {@code scripts/test --all} leave no test out. */
class TestPartsTest {

  private static final Path HOME = ProjectCopy.HOME;

  /** A tag, or the annotation of a test method, in a top-level class. */
  private static final Pattern TEST =
      Pattern.compile(
          "(?m)^ {0,2}@(Tag|Test|TestFactory|(Parameterized|Repeated|Simulation)Test)\\b");

  private static final Pattern ABSTRACT = Pattern.compile("(?m)^(public )?abstract class ");

  /** Other tests run these, and check how they fail. */
  private static final List<String> MEANT_TO_FAIL =
      List.of("Billing.java", "RedKiller.java", "Tickets.java");

  private BareMachine machine;

  @BeforeEach
  void machineWithAJdk(@TempDir Path folder) throws IOException {
    machine = new BareMachine(folder);
    machine.environment.put("PATH", System.getenv("PATH"));
    machine.environment.put("JAVA_HOME", System.getProperty("java.home"));
  }

  @Test
  void everyTestClassIsInExactlyOnePart() throws Exception {
    var modules = Modules.of(HOME);
    var inParts = new ArrayList<Path>();
    for (String part : test("--list").out().lines().toList()) {
      if (part.matches("\\d+")) {
        test("--list", part).out().lines().map(HOME::resolve).forEach(inParts::add);
      } else if (part.equals("example")) {
        inParts.addAll(testClasses(modules.get("examples")));
        inParts.addAll(testClasses(modules.get("spring-example")));
      } else if (part.equals("life")) {
        testClasses(modules.get("launcher")).stream()
            .filter(it -> it.endsWith("JvmLifeTest.java"))
            .forEach(inParts::add);
      } else if (part.equals("spring-cluster")) {
        inParts.addAll(testClasses(modules.get("spring-cluster")));
      } else if (part.equals("benchmarks")) {
        inParts.addAll(testClasses(modules.get("benchmarks")));
        inParts.addAll(testClasses(modules.get("benchmarks-peers")));
      }
    }

    assertThat(inParts).isNotEmpty().doesNotHaveDuplicates();
    var inNoPart = new ArrayList<Path>();
    for (Path module : modules.values()) {
      inNoPart.addAll(testClasses(module));
    }
    inNoPart.removeAll(inParts);
    assertThat(inNoPart)
        .as("classes in no part; the name of a test class must end with Test")
        .map(file -> file.getFileName().toString())
        .containsExactlyInAnyOrderElementsOf(MEANT_TO_FAIL);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "0", "99", "lints", "1 2"})
  void unknownPartIsRejectedWithTheListOfParts(String part) throws Exception {
    Ended ended = test("--part", part);

    assertThat(ended.code()).isEqualTo(2);
    assertThat(ended.err()).contains("there is no part '" + part + "'", " lint ");
  }

  private static List<Path> testClasses(Path module) throws IOException {
    var classes = new ArrayList<Path>();
    try (Stream<Path> files = Files.walk(module.resolve("src"))) {
      for (Path file :
          files.filter(it -> it.startsWith(module.resolve("src/test/java"))).toList()) {
        if (Files.isRegularFile(file) && isTestClass(file)) {
          classes.add(file);
        }
      }
    }
    return classes;
  }

  private static boolean isTestClass(Path file) throws IOException {
    String source = Files.readString(file);
    return file.toString().endsWith("Test.java")
        || (TEST.matcher(source).find() && !ABSTRACT.matcher(source).find());
  }

  private Ended test(String... arguments) throws Exception {
    return machine.run(
        HOME, Stream.concat(Stream.of("scripts/test"), Stream.of(arguments)).toList());
  }
}
