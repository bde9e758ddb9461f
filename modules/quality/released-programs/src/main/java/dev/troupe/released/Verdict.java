package dev.troupe.released;

import dev.troupe.released.TestResults.Outcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * The comparison of the results of the releases' tests with the list of corrections.
 *
 * @param summary a line for each release
 * @param problems empty if exactly the listed tests have failed, and every selected test has run
 */
record Verdict(List<String> summary, List<String> problems) {

  /** The file in a release's folder that has Surefire's pattern of each selected test. */
  static final String SELECTED = "selected.txt";

  /** Takes a folder that has a folder of Surefire's reports for each release. */
  static Verdict of(Path reports, List<Correction> corrections) throws IOException {
    var verdict = new Verdict(new ArrayList<>(), new ArrayList<>());
    SortedSet<String> releases = new TreeSet<>();
    try (var folders = Files.list(reports)) {
      folders.forEach(it -> releases.add(it.getFileName().toString()));
    }
    for (String release : releases) {
      List<TestName> listed =
          corrections.stream()
              .filter(it -> it.release().equals(release))
              .map(Correction::test)
              .toList();
      verdict.check(release, reports.resolve(release), listed);
    }
    for (Correction it : corrections) {
      if (!releases.contains(it.release())) {
        verdict.report(it.release(), it.test(), "is listed, but no test of that release has run.");
      }
    }
    return verdict;
  }

  private void check(String release, Path folder, List<TestName> listed) throws IOException {
    Map<TestName, Outcome> outcomes = TestResults.read(folder);
    outcomes.forEach(
        (test, outcome) -> {
          if (outcome == Outcome.FAILED && !listed.contains(test)) {
            report(
                release,
                test,
                "fails. Restore the behavior that it expects, unless that was wrong.");
          }
        });
    for (TestName test : listed) {
      switch (outcomes.getOrDefault(test, Outcome.SKIPPED)) {
        case FAILED -> {}
        case PASSED -> report(release, test, "is listed, but passes: its correction was undone.");
        case SKIPPED -> report(release, test, "is listed, but did not run. Check its name.");
      }
    }
    for (TestName test : selected(folder)) {
      if (outcomes.keySet().stream().noneMatch(test::includes)) {
        report(release, test, "was selected, but has no result. Look for its class in the log.");
      }
    }
    if (!outcomes.containsValue(Outcome.PASSED)) {
      problems.add(release + " has no test that passed, so nothing was checked.");
    }
    summary.add(
        "%s: %d passed, %d failed, %d skipped; %d listed as corrected"
            .formatted(
                release,
                Collections.frequency(outcomes.values(), Outcome.PASSED),
                Collections.frequency(outcomes.values(), Outcome.FAILED),
                Collections.frequency(outcomes.values(), Outcome.SKIPPED),
                listed.size()));
  }

  private static List<TestName> selected(Path folder) throws IOException {
    Path file = folder.resolve(SELECTED);
    return Files.exists(file)
        ? Files.readAllLines(file).stream().map(TestName::parse).toList()
        : List.of();
  }

  private void report(String release, TestName test, String problem) {
    problems.add(release + " " + test + " " + problem);
  }
}
