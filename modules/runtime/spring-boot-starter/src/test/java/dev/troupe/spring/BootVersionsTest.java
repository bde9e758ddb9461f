package dev.troupe.spring;

import static org.assertj.core.api.Assertions.assertThat;

import com.example.reports.Reports;
import dev.troupe.coordination.extension.CoordinationService;
import java.io.File;
import java.io.IOException;
import java.lang.module.ModuleDescriptor.Version;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.SpringBootVersion;
import org.springframework.boot.actuate.health.HealthEndpoint;
import org.springframework.boot.actuate.health.Status;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.annotation.Import;

/** Uses the files that the build copies to {@code target/boot-3} and {@code target/boot-4}. */
@Tag("slow")
class BootVersionsTest {

  @EnableAutoConfiguration
  @Import(Reports.class)
  static class Service {
    public static void main(String[] args) throws Exception {
      try (var context = SpringApplication.run(Service.class, args)) {
        var health = context.getBean(HealthEndpoint.class);
        while (!health.healthForPath("troupe").getStatus().equals(Status.UP)) {
          TimeUnit.MILLISECONDS.sleep(100);
        }
        var queue = context.getBean(CoordinationService.class).jobQueue("field", String.class);
        queue.enqueue("a job").toCompletableFuture().get();
        String job = context.getBean(Reports.Handled.class).payloads.take();
        System.out.println("ran " + job + " on " + SpringBootVersion.getVersion());
        context.stop();
        System.out.println("then " + health.healthForPath("troupe").getStatus());
      }
    }
  }

  @Test
  @Tag("cluster")
  void boot3RunsJobsAndReportsTheHealth(@TempDir Path folder) throws Exception {
    String classPath =
        Stream.concat(
                Stream.of(Path.of("target/boot-3").toAbsolutePath() + "/*"),
                Jdk.classPath().stream()
                    .map(Path::toString)
                    .filter(it -> !it.contains("springframework")))
            .collect(Collectors.joining(File.pathSeparator));
    Path log = folder.resolve("log");
    Process service =
        Jdk.startJvm(
            log,
            List.of(
                "-cp",
                classPath,
                Service.class.getName(),
                "--spring.main.lazy-initialization=true",
                "--troupe.node-name=127.98.1.3",
                "--troupe.voters=127.98.1.3",
                "--troupe.data-directory=" + folder.resolve("data")));
    try {
      boolean hasExited = service.waitFor(2, TimeUnit.MINUTES);

      assertThat(log).content().contains("ran a job on 3.5.", "then OUT_OF_SERVICE");
      assertThat(hasExited).isTrue();
      assertThat(service.exitValue()).isZero();
    } finally {
      service.destroyForcibly().waitFor();
    }
  }

  @ParameterizedTest
  @CsvSource({"boot-3, jackson-bom.version", "boot-4, jackson-2-bom.version"})
  void bomLowersNoVersionOfBoot(String folder, String property) throws IOException {
    Path bom = Path.of("../../bom/pom.xml");
    Path boot = Path.of("target", folder, "spring-boot-dependencies.pom");
    String managedGroup = "<dependency>\\s+<groupId>(.*?)<";

    assertThat(find(bom, managedGroup))
        .filteredOn(find(boot, managedGroup)::contains)
        .containsExactly("com.fasterxml.jackson");
    assertThat(Version.parse(find(bom, "jackson-bom</artifactId>\\s+<version>(.*?)<").getFirst()))
        .isGreaterThanOrEqualTo(Version.parse(find(boot, "<" + property + ">(.*?)<").getFirst()));
  }

  private static List<String> find(Path file, String pattern) throws IOException {
    var matches = Pattern.compile(pattern).matcher(Files.readString(file)).results();
    return matches.map(it -> it.group(1)).toList();
  }
}
