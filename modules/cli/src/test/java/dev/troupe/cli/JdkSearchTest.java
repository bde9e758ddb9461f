package dev.troupe.cli;

import static dev.troupe.cli.BareMachine.program;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.cli.BareMachine.Ended;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests which JDK and locale {@code scripts/jdk} chooses. The JDKs are imitated. */
@Timeout(60)
class JdkSearchTest {

  private Path root;
  private BareMachine machine;

  @BeforeEach
  void machineWithoutAJdk(@TempDir Path folder) throws IOException {
    root = folder.toRealPath();
    machine = new BareMachine(root);
    program(root.resolve("jdk-script"), machine.script("jdk"));
  }

  @Test
  void jdkBehindTheStubOfMacOsIsFound() throws Exception {
    Path jdk = jdk("my jdk", 25);
    installStubs(jdk);

    assertThat(javaHome()).isEqualTo(found(jdk));
    assertThat(root.resolve("looped")).doesNotExist();
  }

  @Test
  void javaHomeThatNamesTheStubsFolderIsReplaced() throws Exception {
    Path jdk = jdk("my jdk", 25);
    installStubs(jdk);
    machine.environment.put("JAVA_HOME", root.resolve("usr").toString());

    assertThat(javaHome()).isEqualTo(found(jdk));
    assertThat(root.resolve("looped")).doesNotExist();
  }

  @Test
  void javaHomeIsPreferredToThePathUnlessItIsTooOld() throws Exception {
    Path onPath = jdk("default", 26);
    installStubs(onPath);

    machine.environment.put("JAVA_HOME", jdk("chosen", 25).toString());
    assertThat(javaHome()).isEqualTo(found(root.resolve("chosen")));

    machine.environment.put("JAVA_HOME", jdk("old", 21).toString());
    assertThat(javaHome()).isEqualTo(found(onPath));
  }

  @Test
  void stubWithoutAJdkExitsWith2() throws Exception {
    installStubs(root.resolve("none"));

    Ended ended = javaHome();
    assertThat(ended.code()).isEqualTo(2);
    assertThat(ended.err()).startsWith("troupe: no JDK 25 or newer was found").hasLineCount(1);
  }

  /** The shims of jenv and asdf are scripts. Those of mise are links to a single program. */
  @Test
  void jdkBehindTheShimsOfAVersionManagerIsFound() throws Exception {
    Path jdk = jdk("my jdk", 25);
    Path manager = root.resolve("manager/bin/manager");
    program(manager, "#!/bin/sh\nexec \"%s/bin/${0##*/}\" \"$@\"\n".formatted(jdk));
    Path shims = Files.createDirectory(root.resolve("shims"));
    Files.createSymbolicLink(shims.resolve("java"), manager);
    Files.createSymbolicLink(shims.resolve("javac"), manager);
    machine.environment.merge("PATH", ":" + shims, String::concat);
    machine.environment.put("JAVA_TOOL_OPTIONS", "-javaagent:missing.jar");

    assertThat(javaHome()).isEqualTo(found(jdk));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "opt/homebrew/opt/openjdk@25/libexec/openjdk.jdk/Contents/Home",
        "usr/local/opt/openjdk/libexec/openjdk.jdk/Contents/Home",
        "Library/Java/JavaVirtualMachines/temurin-25.jdk/Contents/Home",
        "home/Library/Java/JavaVirtualMachines/temurin-25/Contents/Home",
        "usr/lib/jvm/temurin-25"
      })
  void installedJdkIsFoundWhenThePathHasAnOlderOne(String place) throws Exception {
    installStubs(jdk("old", 21));
    Path jdk = jdk(place, 25);

    assertThat(javaHome()).isEqualTo(found(jdk));
  }

  @Test
  void localeIsChosenAlthoughItsListIsStillBeingWritten() throws Exception {
    machine.environment.put("JAVA_HOME", jdk("my jdk", 25).toString());
    machine.install(
        "locale",
        """
        #!/bin/sh
        [ "$1" = -a ] || exit
        echo en_US.UTF-8
        while echo de_DE.UTF-8; do :; done 2>/dev/null
        exit 1
        """);

    assertThat(afterTheSearch("echo \"$LC_ALL\"").out()).isEqualTo("en_US.UTF-8\n");
  }

  private Path jdk(String place, int release) throws IOException {
    Path jdk = root.resolve(place);
    // Reports its folder as a JVM does, unless it is given options that it rejects.
    program(
        jdk.resolve("bin/java"),
        """
        #!/bin/sh
        [ -z "$JAVA_TOOL_OPTIONS" ] || exit 1
        echo "    java.home = %s" >&2
        """
            .formatted(jdk));
    program(jdk.resolve("bin/javac"), "#!/bin/sh\necho javac %d.0.1\n".formatted(release));
    program(jdk.resolve("release"), "JAVA_VERSION=\"%d.0.1\"\n".formatted(release));
    return jdk;
  }

  /** Imitates macOS's /usr/bin/java and javac. The real ones never end if JAVA_HOME is /usr. */
  private void installStubs(Path defaultJdk) throws IOException {
    Path bin = root.resolve("usr/bin");
    for (String tool : List.of("java", "javac")) {
      program(
          bin.resolve(tool),
          """
          #!/bin/sh
          [ -z "$IN_STUB" ] || { touch "%s"; exit 99; }
          IN_STUB=yes exec "${JAVA_HOME:-%s}/bin/${0##*/}" "$@"
          """
              .formatted(root.resolve("looped"), defaultJdk));
    }
    machine.environment.merge("PATH", ":" + bin, String::concat);
  }

  private static Ended found(Path jdk) {
    return new Ended(0, jdk + "\n", "");
  }

  private Ended javaHome() throws Exception {
    return afterTheSearch("echo \"$JAVA_HOME\"");
  }

  private Ended afterTheSearch(String command) throws Exception {
    return machine.run(
        root, List.of("/bin/bash", "-c", "set -euo pipefail; . ./jdk-script; " + command));
  }
}
