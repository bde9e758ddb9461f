package dev.troupe.mutants;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.mutants.MutantRunner.Result;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.OptionalLong;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Mutants from end to end: what is caught, and all that must not pass for it. */
@Timeout(300)
@Tag("slow")
class MutantRunnerTest {

  @TempDir Path output;

  private Verdict verdict(String patch) {
    return runMutant(patch, Duration.ofMinutes(2)).verdict();
  }

  private Result runMutant(String patch, Duration limit) {
    Mutant mutant = MutantFile.read(ProjectCopy.patch(patch), Path.of("modules/foundation/time"));
    return new MutantRunner(ProjectCopy.HOME, output, limit).runMutant(mutant);
  }

  @Test
  void mutantIsCaughtByTheTestThatFails() throws Exception {
    Result results = runMutant("caught", Duration.ofMinutes(2));
    assertThat(results.verdict())
        .isInstanceOfSatisfying(
            Verdict.Caught.class,
            caught ->
                assertThat(caught.by())
                    .isEqualTo("GenerationTest.theNextGenerationIsNewerThanEveryEarlierOne"));
    assertThat(Files.readString(results.folder().resolve("log"))).contains("AssertionFailedError");
  }

  @Test
  void sweepNamesTheCheckAndTheSeedAndHoldsWithoutTheMutant() {
    Mutant mutant =
        MutantCatalog.of(ProjectCopy.HOME).named("fencing-token/checked-by-the-holder").getFirst();
    assertThat(new MutantRunner(ProjectCopy.HOME, output).runMutant(mutant).verdict())
        .isInstanceOfSatisfying(
            Verdict.Caught.class,
            caught -> {
              assertThat(caught.by()).isEqualTo("every-invoice-once in zombie-leader");
              assertThat(caught.seed()).isEqualTo(OptionalLong.of(1));
            });
  }

  @Test
  void harmlessChangeSurvives() {
    assertThat(verdict("harmless")).isInstanceOf(Verdict.Survived.class);
  }

  @Test
  void patchThatNoLongerAppliesSaysWhere() {
    assertThat(verdict("stale"))
        .isInstanceOf(Verdict.DoesNotApply.class)
        .extracting(Verdict::detail)
        .asString()
        .contains("matches 0 times in")
        .endsWith("Generation.java");
  }

  @Test
  void patchThatDoesNotCompileSaysWhatJavacSays() {
    assertThat(verdict("uncompilable"))
        .isInstanceOf(Verdict.DoesNotCompile.class)
        .extracting(Verdict::detail)
        .asString()
        .startsWith("Generation.java:")
        .contains("cannot find symbol");
  }

  @Test
  void killerThatFailsWithoutTheMutantDoesNotCount() {
    assertThat(verdict("red-killer"))
        .isInstanceOf(Verdict.KillerNotGreen.class)
        .extracting(Verdict::detail)
        .asString()
        .contains("RedKiller.failsAlways fails without it");
  }

  @Test
  void killerThatDoesNotLinkIsNotRun() {
    assertThat(verdict("unlinked-killer"))
        .isInstanceOf(Verdict.NotRun.class)
        .extracting(Verdict::detail)
        .asString()
        .contains("RedKiller.doesNotLink", "NoSuchMethodError");
  }

  @Test
  void missingKillerIsNotRun() {
    assertThat(verdict("no-such-test"))
        .isEqualTo(
            new Verdict.NotRun("GenerationTest#thereIsNoSuchTest in time: there is no such test"));
  }

  @Test
  void mutantThatHangsIsCaughtOnlyWhenItsPatchSaysSo() {
    assertThat(verdict("hangs"))
        .isInstanceOfSatisfying(
            Verdict.Caught.class, caught -> assertThat(caught.by()).isEqualTo("time-out"));
    assertThat(runMutant("hangs-unannounced", Duration.ofSeconds(5)).verdict())
        .isInstanceOf(Verdict.TimedOut.class);
    assertThat(ProcessHandle.current().descendants()).isEmpty();
  }
}
