package dev.troupe.cli.run;

import dev.troupe.cli.support.Installation;
import dev.troupe.harness.script.Script;
import dev.troupe.scenarios.JobRegistry;
import dev.troupe.scenarios.shrink.ShrunkFailure;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.function.Function;

/**
 * Shrinks a simulated failure, and prints its progress and its result.
 *
 * @param script with all its faults, including the random ones
 * @param folder where the script and the report go
 */
record ShrinkRun(Script script, long seed, Path folder, PrintWriter out) {

  /** Shrinks a failure of the pattern, which is a defect in Troupe, or of the application. */
  void ofPattern() {
    shrink(JobRegistry.job(script).subject(), ShrunkFailure::ofSubject);
  }

  /** Shrinks the expected failure of the twin. */
  void ofTwin() {
    shrink("twin", ShrunkFailure::ofTwin);
  }

  private void shrink(String side, Function<ShrunkFailure, String> how) {
    out.printf(
        "%nshrinking the failure of the %s with seed %d; this can take minutes%n", side, seed);
    out.print(
        how.apply(new ShrunkFailure(script, seed, folder, Installation.command(), this::tell)));
    out.flush();
  }

  private void tell(String step) {
    out.println("  " + step);
    out.flush();
  }
}
