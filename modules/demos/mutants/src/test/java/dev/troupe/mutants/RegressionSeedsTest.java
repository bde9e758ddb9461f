package dev.troupe.mutants;

import static org.assertj.core.api.Assertions.assertThat;

import com.github.difflib.patch.Patch;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/** Checks the list of regression seeds, and on request that each still reproduces its bug. */
class RegressionSeedsTest {

  private static final String SELECTION = "regression-seeds";
  private static final Path FILE = Path.of("src/test/resources/regression-seeds.conf");
  private static final Config LIST = ConfigFactory.parseFile(FILE.toFile());
  private static final MutantCatalog CATALOG = MutantCatalog.of(ProjectCopy.HOME);
  private static final Pattern ALSO =
      Pattern.compile("(?ms)^  @SimulationTest\\([^)]*?also = (\\{.*?}|\\w+).*?void (\\w+)");

  /**
   * @param mutant restores the bug, and has the seeded test as its killer
   * @param failure a part of the message with which the bug shows
   */
  private record Regression(Mutant mutant, String failure) {}

  @Test
  void listHasExactlyTheSeedsOfTheTestsAndScenarios() throws IOException {
    var listed =
        Stream.concat(
                regressions().map(it -> it.mutant().killer()),
                LIST.getStringList("without-mutant").stream().map(new MutantFile(FILE)::killer))
            .filter(it -> !(it instanceof Killer.OfTests test && test.seed().isEmpty()));
    var kept = new ArrayList<>(seedsOfScenarios());
    for (var module : Modules.of(ProjectCopy.HOME).values()) {
      kept.addAll(seedsOfTests(module));
    }

    assertThat(listed).as("the seeds in %s", FILE).containsExactlyInAnyOrderElementsOf(kept);
  }

  @Test
  void listedTestsExist() {
    assertThat(regressions().map(Regression::mutant)).allSatisfy(EveryMutantTest::hasItsKiller);
  }

  /** Needs the compiled tests of all modules: run {@code scripts/test --regression-seeds}. */
  @TestFactory
  @EnabledIfSystemProperty(named = SELECTION, matches = ".+")
  Stream<DynamicTest> seedFailsWithItsBugOnlyUnderItsMutant() {
    var isSelected = Pattern.compile(System.getProperty(SELECTION)).asPredicate();
    var selected =
        regressions().filter(it -> isSelected.test(it.mutant().killer().toString())).toList();
    assertThat(selected).as("the tests in %s that match", FILE).isNotEmpty();
    return DynamicTest.stream(
        selected.stream(), it -> it.mutant().killer().toString(), RegressionSeedsTest::reproduce);
  }

  private static void reproduce(Regression regression) throws IOException {
    Path logs = Files.createTempDirectory(Path.of("target"), "regression-").toAbsolutePath();

    assertThat(new MutantRunner(ProjectCopy.HOME, logs).runMutant(regression.mutant()).verdict())
        .as("%s, with logs in %s", regression.mutant().killer(), logs)
        .isInstanceOf(Verdict.Caught.class)
        .asString()
        .contains(regression.failure());
  }

  private static Stream<Regression> regressions() {
    return LIST.getConfigList("bugs").stream()
        .flatMap(bug -> bug.getStringList("killers").stream().map(it -> regression(bug, it)));
  }

  private static Regression regression(Config bug, String killer) {
    List<String> names = bug.getStringList("mutants");
    var mutants = names.stream().flatMap(name -> CATALOG.named(name).stream()).toList();
    assertThat(mutants).extracting(Mutant::name).isEqualTo(names);
    Mutant first = mutants.getFirst();
    var combined =
        new Mutant(
            first.name(),
            first.pattern(),
            first.breaks(),
            new MutantFile(FILE).killer(killer),
            Optional.empty(),
            first.module(),
            FILE,
            changes(mutants));
    return new Regression(combined, bug.getString("failure"));
  }

  /** Returns one change per source file. */
  private static List<Mutant.Change> changes(List<Mutant> mutants) {
    var patches = new TreeMap<Path, Patch<String>>();
    for (var change : mutants.stream().flatMap(it -> it.changes().stream()).toList()) {
      var patch = patches.computeIfAbsent(change.source(), any -> new Patch<>());
      change.patch().getDeltas().forEach(patch::addDelta);
    }
    return patches.entrySet().stream()
        .map(it -> new Mutant.Change(it.getKey(), it.getValue()))
        .toList();
  }

  private static List<Killer> seedsOfScenarios() throws IOException {
    var seeds = new ArrayList<Killer>();
    for (Path file : files(ProjectCopy.HOME.resolve("conf/scenarios"), ".seeds")) {
      numbers(Files.readString(file).replaceAll("#.*", ""))
          .forEach(seed -> seeds.add(new Killer.OfSweep(name(file), seed, seed)));
    }
    return seeds;
  }

  private static List<Killer> seedsOfTests(Path module) throws IOException {
    var seeds = new ArrayList<Killer>();
    for (Path file : files(module.resolve("src"), "Test.java")) {
      for (var test : ALSO.matcher(Files.readString(file)).results().toList()) {
        var method = Optional.of(test.group(2));
        numbers(test.group(1))
            .map(seed -> new Killer.OfTests(name(file), method, name(module), Optional.of(seed)))
            .forEach(seeds::add);
      }
    }
    return seeds;
  }

  private static List<Path> files(Path folder, String suffix) throws IOException {
    try (var files = Files.walk(folder)) {
      return files.filter(file -> file.toString().endsWith(suffix)).toList();
    }
  }

  private static String name(Path file) {
    return file.getFileName().toString().replaceFirst("\\..*", "");
  }

  private static Stream<Long> numbers(String text) {
    return Pattern.compile("\\d+")
        .matcher(text.replace("_", ""))
        .results()
        .map(it -> Long.valueOf(it.group()));
  }
}
