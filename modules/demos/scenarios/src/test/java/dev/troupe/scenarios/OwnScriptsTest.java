package dev.troupe.scenarios;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.troupe.harness.script.Script;
import dev.troupe.harness.script.ScriptException;
import dev.troupe.reports.outcome.RunVerdict;
import dev.troupe.scenarios.stage.SimulatedStage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Scripts with only the required keys, and with settings. */
class OwnScriptsTest {

  private static final String WATCHING =
      """
      nodes = 3, workload { kind = watching }, expect = [the-dead-are-found]
      faults = [{ at = 1s, kill = node-2, for = 9s }]
      """;

  @TempDir Path folder;

  private Script script(String text) throws IOException {
    return Scripts.named(
        Files.writeString(folder.resolve("My first.conf"), text).toString(), folder);
  }

  private RunVerdict verdict(String text) throws IOException {
    return ScenarioRunner.pattern(script(text), SimulatedStage.fast(), 1).verdicts().verdict();
  }

  @Test
  void writtenScriptKeepsItsDefaultNameAndItsSettings() throws IOException {
    var script = script(WATCHING + "settings { troupe.heartbeat.profile = fast }");
    var copy = Scripts.written(script, folder.resolve("copy.conf"));

    assertThat(copy.name()).isEqualTo("my-first");
    assertThat(copy.settings().getString("troupe.heartbeat.profile")).isEqualTo("fast");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "troupe.heartbeat.profil = fast | troupe.heartbeat.profil (line 3) is not a known setting",
        "pekko.clustr.roles = [] | did you mean 'cluster'?",
        "troupe.journal.reserve = lots | lots",
        "troupe.node-name = a | the launcher sets it",
        "troupe.heartbeat.profiles.default.suspect-phi = -1 | suspect-phi",
        "troupe.heartbeat.profiles.default.interval = often | often"
      })
  void invalidSettingIsRejectedWithItsLine(String setting, String message) {
    assertThatThrownBy(() -> script(WATCHING + "settings { %s }".formatted(setting)))
        .isInstanceOf(ScriptException.class)
        .hasMessageContainingAll("first.conf:3: ", message);
  }

  @Test
  @Tag("slow")
  void everyShippedScriptAcceptsSettings() throws IOException {
    for (String name : Scripts.names(ScriptsTest.FOLDER)) {
      String text = Files.readString(ScriptsTest.FOLDER.resolve(name + ".conf"));
      assertThat(script(text + "\nsettings { troupe.journal.reserve = 0 }").settings().root())
          .isNotEmpty();
    }
  }

  @Test
  @Tag("slow")
  void settingsReachTheNodes() throws IOException {
    assertThat(verdict(WATCHING)).isEqualTo(RunVerdict.HOLDS);
    assertThat(verdict(WATCHING + "settings { troupe.heartbeat.profiles.default.fail-after = 6s }"))
        .isEqualTo(RunVerdict.BROKEN);
  }

  @Test
  @Tag("slow")
  void crashesThatNobodyMarksAsFailedAreInconclusive() throws IOException {
    assertThat(verdict(WATCHING.replace("node-2", "[node-2, node-3]")))
        .isEqualTo(RunVerdict.INCONCLUSIVE);
  }

  @Test
  @Tag("slow")
  void gracefulLeaveIsNotForged() throws IOException {
    String text =
        "nodes = 3, workload { kind = gossiping }, expect = [only-itself], faults = [{ at = 2s, leave = node-1 }]";
    assertThat(verdict(text)).isEqualTo(RunVerdict.HOLDS);
  }
}
