package dev.troupe.mutants;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Each patch of this repository, without running it. */
class EveryMutantTest {

  private static final MutantCatalog CATALOG = MutantCatalog.of(ProjectCopy.HOME);
  private static final List<Mutant> ALL = CATALOG.all();

  @Test
  void patchThatNoLongerAppliesIsReported() {
    assertThat(ALL)
        .extracting(it -> Map.entry(it.name(), MutantCompiler.misfit(ProjectCopy.HOME, it)))
        .as("make each of these changes again, and save its git diff")
        .filteredOn(it -> !it.getValue().isEmpty())
        .isEmpty();
  }

  @Test
  void killerThatIsGoneIsReported() {
    assertThat(ALL).allSatisfy(EveryMutantTest::hasItsKiller);
  }

  @Test
  void patternWithFewerThanThreeMutantsIsReported() {
    assertThat(ALL).hasSizeGreaterThanOrEqualTo(30);
    for (String pattern :
        List.of(
            "generation-clock",
            "majority-quorum",
            "leader-election",
            "fencing-token",
            "idempotent-receiver",
            "write-ahead-log",
            "segmented-log")) {
      assertThat(ALL.stream().filter(mutant -> mutant.folder().equals(pattern)).count())
          .as(pattern)
          .isGreaterThanOrEqualTo(3);
    }
  }

  @Test
  void mutantNamesAreUnique() {
    assertThat(ALL.stream().map(Mutant::name)).doesNotHaveDuplicates();
  }

  @Test
  void formerNameSelectsTheRenamedMutantOrPattern() {
    assertThat(CATALOG.named("leader-election/disloyal"))
        .extracting(Mutant::name)
        .containsExactly("leader-election/no-leader-stickiness");
    assertThat(CATALOG.named("Group judges"))
        .isNotEmpty()
        .isEqualTo(CATALOG.named("group-checkers"));
  }

  @Test
  void everyFormerNameLeadsToACurrentOneAndHidesNone() {
    var current = new HashSet<Object>(CATALOG.patterns());
    ALL.forEach(mutant -> current.add(mutant.name()));
    assertThat(MutantCatalog.renamed().entrySet())
        .as("entries of renamed.properties")
        .filteredOn(it -> current.contains(it.getKey()) || !current.contains(it.getValue()))
        .isEmpty();
  }

  static void hasItsKiller(Mutant mutant) throws Exception {
    switch (mutant.killer()) {
      case Killer.OfSweep sweep ->
          assertThat(ProjectCopy.HOME.resolve("conf/scenarios/" + sweep.script() + ".conf"))
              .isRegularFile();
      case Killer.OfTests tests -> {
        Path source = new BuiltModule(ProjectCopy.HOME, tests.module()).test(tests.testClass());
        String method = tests.method().orElse("");
        assertThat(Files.readString(source))
            .as("%s: %s", mutant.file(), tests)
            .containsPattern("void " + Pattern.quote(method) + (method.isEmpty() ? "" : "\\("));
      }
    }
  }
}
