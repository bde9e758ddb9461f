package dev.troupe.scenarios;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import dev.troupe.reports.outcome.Outcome;
import dev.troupe.scenarios.stage.SimulatedStage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/** Runs each script of the README and the manual in the simulation, exactly as it is printed. */
@Tag("slow")
class ManualScriptsTest {

  private static final Pattern BLOCK = Pattern.compile("(?s)```\\w*\n(.*?)```");
  private static final Pattern SCRIPT = Pattern.compile("\\bworkload[\\s=:]*(\\{|\\.kind)");

  @TempDir Path folder;

  @TestFactory
  List<DynamicTest> everyScriptHolds() throws IOException {
    var pages = new ArrayList<>(List.of(Path.of("../../../README.md")));
    try (var files = Files.walk(Path.of("../../docs"), 2)) {
      files.filter(file -> file.toString().endsWith(".md")).sorted().forEach(pages::add);
    }
    var tests = new ArrayList<DynamicTest>();
    for (Path page : pages) {
      BLOCK
          .matcher(Files.readString(page))
          .results()
          .map(block -> block.group(1))
          .filter(SCRIPT.asPredicate())
          .forEach(text -> tests.add(dynamicTest(page.toString(), () -> run(text))));
    }
    assertThat(tests).isNotEmpty();
    return tests;
  }

  private void run(String text) throws IOException {
    if (text.contains("com.example.bank")) {
      // Its workload is in the example project, whose BankScenarioTest runs that file.
      assertThat(Path.of("../../examples/bank.conf")).content().contains(text);
      return;
    }
    Files.writeString(folder.resolve("mine.conf"), text);
    var outcome =
        ScenarioRunner.play(
            Scripts.named("mine", folder), SimulatedStage.fast(), 1, folder, "", line -> {});
    assertThat(outcome.exitCode()).as("%s%s", text, outcome).isEqualTo(Outcome.HOLDS);
  }
}
