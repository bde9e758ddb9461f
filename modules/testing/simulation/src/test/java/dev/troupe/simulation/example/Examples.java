package dev.troupe.simulation.example;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectMethod;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

/** Runs the manual's example tests, which are meant to fail. */
final class Examples {

  /** The build sets this flag for all tests, so each replay command repeats it. */
  static final String CHECKS = " -Dtroupe.simulation.checks='all'";

  private Examples() {}

  /** Runs a simulation test, and returns its failure, if any. */
  static Optional<Throwable> run(Class<?> example, String method) {
    List<TestExecutionResult> results = new ArrayList<>();
    LauncherFactory.create()
        .execute(
            LauncherDiscoveryRequestBuilder.request()
                .enableImplicitConfigurationParameters(false) // all seeds, also in the quick tier
                .selectors(selectMethod(example, method, "long"))
                .build(),
            new TestExecutionListener() {
              @Override
              public void executionFinished(TestIdentifier test, TestExecutionResult result) {
                if (test.isTest()) {
                  results.add(result);
                }
              }
            });
    return results.getFirst().getThrowable();
  }

  static void isPrintedIn(String page, Throwable found) throws IOException {
    String told =
        found
            .getMessage()
            .replaceFirst("file:.*/target/", "file:///.../target/")
            .replace(CHECKS, "");
    assertThat(withoutNumbers(Files.readString(Path.of(page)))).contains(withoutNumbers(told));
  }

  private static String withoutNumbers(String text) {
    return text.replaceAll("\\d+(\\.\\d+)?", "#");
  }
}
