package dev.troupe.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A run does not depend on the JVM's garbage collector, compiler or identity hashes. */
@Tag("slow")
@Timeout(300)
class OtherJvmTest {

  @Test
  void firstRunOfAJvmEqualsTheSameSeedAfterAnother() throws Exception {
    List<String> hashes = sameInBothJvms("first");
    assertThat(hashes.getFirst()).isEqualTo(hashes.getLast()).isNotEqualTo(hashes.get(1));
  }

  @Test
  void anotherCollectorCompilerAndIdentityHashGiveTheSameTrace() throws Exception {
    assertThat(sameInBothJvms("faults")).hasSize(4);
  }

  @Test
  void bootstrapRollingUpdateSwarmAndShrinkingGiveTheSameTracesAndExplanation() throws Exception {
    assertThat(String.join("\n", sameInBothJvms("deployed")))
        .containsPattern("([0-9a-f]{64}\n){3}")
        .containsPattern("Faults \\(1 of the seed's ([2-9]|\\d\\d)")
        .contains("n4 is added with version 2.0.0");
  }

  private static List<String> sameInBothJvms(String runs) throws Exception {
    Process other = fork(runs);
    List<String> here = HashMain.results(runs);
    String output = new String(other.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(other.waitFor(100, TimeUnit.SECONDS)).isTrue();
    assertThat(output.lines().filter(line -> line.startsWith(HashMain.PREFIX)))
        .as(output)
        .map(line -> line.substring(HashMain.PREFIX.length()))
        .containsExactlyElementsOf(here);
    return here;
  }

  private static Process fork(String runs) throws IOException {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
        .filter(argument -> argument.matches("-javaagent.*|-Dtroupe.simulation.checks.*"))
        .forEach(command::add);
    command.addAll(
        List.of(
            "-XX:+UseParallelGC",
            "-Xmx400m",
            "-XX:+UnlockExperimentalVMOptions",
            "-XX:hashCode=2", // all identity hashes are equal
            "-Xshare:off",
            "-cp",
            System.getProperty("surefire.test.class.path", System.getProperty("java.class.path")),
            HashMain.class.getName(),
            runs));
    return new ProcessBuilder(command).redirectErrorStream(true).start();
  }
}
