package dev.troupe.mutants;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.platform.engine.discovery.ClassNameFilter.includeClassNamePatterns;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClasspathRoots;
import static org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder.request;

import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import org.junit.platform.engine.support.descriptor.ClassSource;
import org.junit.platform.launcher.EngineFilter;
import org.junit.platform.launcher.TagFilter;
import org.junit.platform.launcher.TestPlan;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;
import org.junit.platform.launcher.listeners.TestExecutionSummary;

/**
 * The main class of a {@link SharedJvm}. It reports in Surefire's format, which {@code
 * scripts/test} reads, and keeps the output of each class where Surefire does.
 */
final class SharedJvmMain {

  /** Not 0 and 1, so that neither a crash nor a test that exits the JVM looks like a result. */
  static final int PASSED = 40;

  static final int FAILED = 41;

  private static final PrintStream REPORT = System.out;

  private record Counts(long tests, long failures, long skipped) {
    static Counts of(TestExecutionSummary summary) {
      return new Counts(
          summary.getTestsFoundCount(),
          summary.getTotalFailureCount(),
          summary.getTestsSkippedCount() + summary.getTestsAbortedCount());
    }

    Counts plus(Counts other) {
      return new Counts(tests + other.tests, failures + other.failures, skipped + other.skipped);
    }

    String line() {
      return "[%s] Tests run: %d, Failures: %d, Errors: 0, Skipped: %d"
          .formatted(failures == 0 ? "INFO" : "ERROR", tests, failures, skipped);
    }
  }

  private SharedJvmMain() {}

  /**
   * Runs the sweeps, one class at a time.
   *
   * @param args the {@code target} directory of each module
   */
  public static void main(String[] args) {
    int code = FAILED;
    try {
      // Each class gets its own output. Before the first, JUnit only remarks on the joint class
      // path.
      System.setErr(new PrintStream(OutputStream.nullOutputStream()));
      var total = new Counts(0, 0, 0);
      for (String target : args) {
        for (String name : sweepsIn(Path.of(target, "test-classes"))) {
          total = total.plus(run(name, Path.of(target, "surefire-reports")));
        }
      }
      REPORT.println(total.line());
      code = total.failures() == 0 ? PASSED : FAILED;
    } catch (IOException | RuntimeException | Error e) {
      REPORT.print("[ERROR] The sweeps stopped: ");
      e.printStackTrace(REPORT);
    }
    System.exit(code); // a test may have left threads running
  }

  private static List<String> sweepsIn(Path classes) {
    TestPlan plan =
        LauncherFactory.create()
            .discover(
                request()
                    .selectors(selectClasspathRoots(Set.of(classes)))
                    .filters(
                        EngineFilter.includeEngines("junit-jupiter"),
                        includeClassNamePatterns(".*Test"),
                        TagFilter.includeTags("sweep"))
                    .build());
    List<String> names =
        plan.getRoots().stream()
            .flatMap(engine -> plan.getChildren(engine).stream())
            .flatMap(test -> test.getSource().stream())
            .map(source -> ((ClassSource) source).getClassName())
            .sorted()
            .toList();
    if (names.isEmpty()) {
      throw new IllegalArgumentException(classes + " has no test with the tag sweep");
    }
    return names;
  }

  private static Counts run(String name, Path reports) throws IOException {
    REPORT.println("[INFO] Running " + name);
    var listener = new SummaryGeneratingListener();
    Path file = Files.createDirectories(reports).resolve(name + "-output.txt");
    try (var output = new PrintStream(Files.newOutputStream(file), false, UTF_8)) {
      System.setOut(output);
      System.setErr(output);
      LauncherFactory.create()
          .execute(
              request()
                  .selectors(selectClass(name))
                  .filters(TagFilter.includeTags("sweep"))
                  .build(),
              listener);
    }
    TestExecutionSummary summary = listener.getSummary();
    String elapsed =
        String.format(
            Locale.ROOT,
            "Time elapsed: %.1f s",
            (summary.getTimeFinished() - summary.getTimeStarted()) / 1000.0);
    var counts = Counts.of(summary);
    // Unlike printf, this writes a line at once, so that another JVM's output cannot split it.
    REPORT.println(counts.line() + ", " + elapsed + " -- in " + name);
    for (var failure : summary.getFailures()) {
      String test = failure.getTestIdentifier().getLegacyReportingName();
      REPORT.println("[ERROR] " + name + "." + test + " -- " + elapsed + " <<< FAILURE!");
      failure.getException().printStackTrace(REPORT);
    }
    return counts;
  }
}
