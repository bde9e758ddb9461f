package dev.troupe.cli;

import static dev.troupe.cli.BareMachine.program;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.cli.BareMachine.Ended;
import dev.troupe.mutants.ProjectCopy;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests {@code scripts/exercise}. In place of Maven, a script compares the copy with the checkout;
 * {@code troupe mutants} checks that the real tests catch the bugs.
 */
class ExerciseTest {

  @TempDir Path folder;

  private BareMachine machine;
  private Path checkout;
  private String page;

  @BeforeEach
  void smallCheckout() throws Exception {
    checkout = folder.resolve("my troupe");
    machine = new BareMachine(folder);
    machine.install("mvn", "");
    machine.environment.merge("PATH", ":" + System.getenv("PATH"), String::concat);
    machine.environment.put("JAVA_HOME", System.getProperty("java.home"));
    for (String file :
        List.of("LICENSE", "pom.xml", "conf/logback.xml", "scripts/jdk", "scripts/exercise")) {
      copy(file);
    }
    page = copy("modules/docs/start/exercises.md");
    program(
        checkout.resolve("scripts/test"),
        "#!/bin/sh\necho \"$@\"\ndiff -rq modules \"${0%/*}/../modules\"\n");
    assertThat(machine.run(checkout, List.of("git", "init")).code()).isZero();
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3, 4, 5, 6, 7, 8, 9, 10})
  void exerciseFailsUntilTheCopyIsFixed(int number) throws Exception {
    String patch =
        copy(
            "modules/" + find("(?s)## " + number + "\\. .*?\\(\\.\\./\\.\\./(\\S+\\.patch)", page));
    String file = find("\\+\\+\\+ b/(\\S+)", patch);
    String original = copy(file);
    String planted = "target/exercises/" + number + "/" + file;

    Ended first = exercise(Integer.toString(number));
    assertThat(first.code()).as(first.err()).isEqualTo(1);
    assertThat(first.out())
        .contains("-Dtest=" + find("killer: (\\S+)", patch), "\n" + number + ". ", "Fix " + planted)
        .doesNotContain("<details>");
    assertThat(ProjectCopy.HOME.resolve(find("The pattern: (\\S+)", first.out()))).isRegularFile();
    assertThat(checkout.resolve(file)).hasContent(original);

    Files.writeString(checkout.resolve(planted), original);
    assertThat(exercise(Integer.toString(number)).code()).isZero();
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "0", "11", "one"})
  void unknownExerciseIsRejected(String number) throws Exception {
    Ended ended = exercise(number);
    assertThat(ended.code()).isEqualTo(2);
    assertThat(ended.err()).contains("from 1 to 10");
    assertThat(checkout.resolve("target")).doesNotExist();
  }

  private Ended exercise(String number) throws Exception {
    return machine.run(checkout, List.of("scripts/exercise", number));
  }

  private String copy(String file) throws IOException {
    String text = Files.readString(ProjectCopy.HOME.resolve(file));
    program(checkout.resolve(file), text);
    return text;
  }

  private static String find(String regex, String text) {
    return Pattern.compile(regex).matcher(text).results().findFirst().orElseThrow().group(1);
  }
}
