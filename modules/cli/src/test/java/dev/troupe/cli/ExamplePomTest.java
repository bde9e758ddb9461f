package dev.troupe.cli;

import static dev.troupe.cli.BareMachine.program;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.mutants.ProjectCopy;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Runs Maven on the example's POM, without its dependencies, which may not be installed. */
@Tag("slow")
@Timeout(120)
class ExamplePomTest {

  @Test
  void shopStartsWithMavensJdkAlthoughThePathHasAnotherJava(@TempDir Path folder) throws Exception {
    String pom = Files.readString(ProjectCopy.HOME.resolve("modules/examples/pom.xml"));
    Files.writeString(
        folder.resolve("pom.xml"), pom.replaceFirst("(?s)<dependencies>.*?</dependencies>", ""));
    var machine = new BareMachine(folder);
    program(folder.resolve("old/java"), "#!/bin/sh\necho the java on the PATH was started\n");
    machine.environment.putAll(System.getenv());
    machine.environment.put("JAVA_HOME", System.getProperty("java.home"));
    machine.environment.put(
        "PATH", folder.resolve("old") + File.pathSeparator + System.getenv("PATH"));
    machine.environment.put("MAVEN_OPTS", "-XX:TieredStopAtLevel=1 -XX:+UseSerialGC");

    var ended =
        machine.run(
            folder, List.of("mvn", "-B", "-q", "validate", "exec:exec", "-Dexec.args=--version"));

    assertThat(ended.out()).contains(System.getProperty("java.runtime.version"));
  }
}
