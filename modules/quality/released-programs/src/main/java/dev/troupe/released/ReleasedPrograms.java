package dev.troupe.released;

import dev.troupe.released.TestSelection.Decision;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** The commands that {@code scripts/test-released} runs. */
public final class ReleasedPrograms {

  private ReleasedPrograms() {}

  /** Takes {@code select RELEASE CHECKOUT FOLDER}, or {@code check REPORTS CORRECTIONS}. */
  public static void main(String[] args) throws IOException {
    if (args[0].equals("select")) {
      select(new Checkout(Path.of(args[1])), new Checkout(Path.of(args[2])), Path.of(args[3]));
    } else {
      System.exit(check(Path.of(args[1]), Path.of(args[2])) ? 0 : 1);
    }
  }

  /** Gives the checkout the release's compiled tests, and lists those that can run there. */
  private static void select(Checkout release, Checkout current, Path folder) throws IOException {
    Map<TestName, Decision> tests = TestSelection.of(release, current);
    release.copyTestsTo(current);
    System.out.printf("The release has %d test methods:%n", tests.size());
    for (Decision decision : Decision.values()) {
      int count = Collections.frequency(tests.values(), decision);
      System.out.printf("%6d %s%n", count, decision.description);
    }
    Files.write(folder.resolve(Verdict.SELECTED), lines(tests, true, TestName::pattern));
    Files.write(folder.resolve("omitted.txt"), lines(tests, false, it -> it + " " + tests.get(it)));
  }

  private static List<String> lines(
      Map<TestName, Decision> tests, boolean runs, Function<TestName, String> line) {
    return tests.keySet().stream()
        .filter(it -> (tests.get(it) == Decision.RUNS) == runs)
        .map(line)
        .toList();
  }

  private static boolean check(Path reports, Path corrections) throws IOException {
    Verdict verdict = Verdict.of(reports, Correction.read(corrections));
    verdict.summary().forEach(System.out::println);
    verdict.problems().forEach(System.out::println);
    System.out.printf(
        verdict.problems().isEmpty()
            ? "Only the tests in %s have failed, as they must. The reports are in %s%n"
            : "The results differ from the list in %s. The reports are in %s%n",
        corrections,
        reports);
    return verdict.problems().isEmpty();
  }
}
