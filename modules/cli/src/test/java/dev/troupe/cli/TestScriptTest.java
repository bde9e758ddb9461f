package dev.troupe.cli;

import static java.nio.file.StandardCopyOption.COPY_ATTRIBUTES;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.cli.BareMachine.Ended;
import dev.troupe.mutants.ProjectCopy;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs {@code scripts/test} in a small project, with a stub for Maven. */
class TestScriptTest {

  /** Reports two tests, whatever its arguments are. */
  private static final String MAVEN =
      """
      #!/bin/sh
      [ "$*" != "-B -v" ] || { echo "Apache Maven 3.10.0"; exit; }
      mkdir -p modules/shop/target/surefire-reports
      cat >modules/shop/target/surefire-reports/TEST-com.example.CartTest.xml <<END
        <testcase name="adds" classname="com.example.CartTest" time="0.1"/>
        <testcase name="removes(long)[1]" classname="com.example.CartTest" time="0.1"/>
      END
      echo "[INFO] Tests run: 2, Failures: 0, Errors: 0, Skipped: ${SKIPPED:-0}"
      """;

  @TempDir private Path project;
  private BareMachine machine;

  @BeforeEach
  void projectWithTheScripts(@TempDir Path folder) throws IOException {
    machine = new BareMachine(folder);
    machine.install("mvn", MAVEN);
    machine.environment.merge("PATH", System.getenv("PATH"), (stubs, real) -> stubs + ":" + real);
    machine.environment.put("JAVA_HOME", System.getProperty("java.home"));
    Path scripts = Files.createDirectory(project.resolve("scripts"));
    try (Stream<Path> files = Files.list(ProjectCopy.HOME.resolve("scripts"))) {
      for (Path file : files.toList()) {
        Files.copy(file, scripts.resolve(file.getFileName()), COPY_ATTRIBUTES);
      }
    }
  }

  @Test
  void namesInEveryFormOfSurefireAreFound() throws Exception {
    Ended ended =
        test(
            "-Dtest=CartTest, com.example.CartTest#adds+rem*,com/**/*Test,Cart?est.java,"
                + "**/example/*,**/CartTest.*,#adds,!OtherTest,%regex[.*Cart.*]");

    assertThat(ended.code()).as(ended.err()).isZero();
  }

  @Tag("slow")
  @ParameterizedTest
  @CsvSource({
    "CarTest, CarTest",
    "artTest, artTest",
    "'CartTest,OrderTest', OrderTest",
    "CartTest#adds+add, CartTest#add",
    "org/**/*Test, org/**/*Test"
  })
  void nameThatSelectsNoTestFailsTheRun(String names, String mistyped) throws Exception {
    Ended ended = test("-Dtest=" + names);

    assertThat(ended.code()).isEqualTo(2);
    assertThat(ended.err()).contains("no test ran for -Dtest=" + mistyped + ". ");
  }

  @Test
  void nameAfterASeparateFlagIsCheckedToo() throws Exception {
    assertThat(test("--define", "test=CarTest").code()).isEqualTo(2);
  }

  @Test
  void runWhoseNamedTestsAreAllSkippedFails() throws Exception {
    machine.environment.put("SKIPPED", "2");

    assertThat(test("-Dtest=CartTest").err()).contains("every test of -Dtest=CartTest was skipped");
  }

  @Test
  void reportOfAnEarlierRunDoesNotCount() throws Exception {
    assertThat(test("-Dtest=CartTest").code()).isZero();
    machine.install("mvn", "#!/bin/sh\n");

    assertThat(test("-Dtest=CartTest").code()).isEqualTo(2);
  }

  @Test
  void gateTakesItsTenthOfEachTagFromTheModulesThatChangedInTheLastDay() throws Exception {
    for (String module : List.of("log", "patterns/gossip", "patterns/sagas", "shop")) {
      for (int i = 0; i < 10; i++) {
        write(module + "/src/test/java/Sweep" + i + "Test.java", "@Tag(\"sweep\")");
        write(module + "/src/test/java/Slow" + i + "Test.java", "@Tag(\"slow\")");
      }
    }
    write("shop/src/test/java/ShopTest.java", "@Tag(\"cluster\")");
    git("init");
    commit("2027-01-01T12:00:00Z");
    write("patterns/sagas/src/main/java/Saga.java", "");
    commit("2027-01-03T09:00:00Z");
    write("docs/page.md", "");
    commit("2027-01-03T12:00:00Z");

    assertThat(selectedByGate("Sweep")).hasSize(4).allMatch(it -> it.contains("/sagas/"));
    assertThat(selectedByGate("Slow")).hasSize(4).allMatch(it -> it.contains("/sagas/"));

    write("docs/page.md", "Only the manual has changed.");
    commit("2027-01-05T12:00:00Z");
    assertThat(selectedByGate("Sweep"))
        .map(it -> it.replaceFirst("/src/.*", ""))
        .hasSize(4)
        .doesNotHaveDuplicates();

    write("log/src/main/java/Uncommitted.java", "");
    assertThat(selectedByGate("Sweep")).hasSize(4).allMatch(it -> it.contains("/log/"));
  }

  private List<String> selectedByGate(String kind) throws Exception {
    return test("--list", "changed").out().lines().filter(it -> it.contains(kind)).toList();
  }

  private void write(String file, String text) throws IOException {
    Path path = project.resolve("modules").resolve(file);
    Files.createDirectories(path.getParent());
    Files.writeString(path, text);
  }

  private void commit(String time) throws Exception {
    machine.environment.put("GIT_COMMITTER_DATE", time);
    git("add", ".");
    git("-c", "user.name=Test", "-c", "user.email=test@example.com", "commit", "-m", "Change");
  }

  private void git(String... arguments) throws Exception {
    Ended ended = run("git", arguments);
    assertThat(ended.code()).as(ended.err()).isZero();
  }

  private Ended test(String... arguments) throws Exception {
    return run("scripts/test", arguments);
  }

  private Ended run(String program, String... arguments) throws Exception {
    return machine.run(project, Stream.concat(Stream.of(program), Stream.of(arguments)).toList());
  }
}
