package dev.troupe.cli.up;

import com.typesafe.config.Config;
import dev.troupe.checkers.history.HistoryRecorder;
import dev.troupe.cli.catalog.Catalog;
import dev.troupe.cli.support.Installation;
import dev.troupe.harness.run.Clients;
import dev.troupe.harness.script.Fault;
import dev.troupe.harness.script.Script;
import dev.troupe.harness.script.ScriptWriter;
import dev.troupe.scenarios.JobRegistry;
import dev.troupe.scenarios.ScenarioNode;
import dev.troupe.scenarios.stage.ClientContext;
import dev.troupe.scenarios.stage.Job;
import dev.troupe.scenarios.stage.Scene;
import dev.troupe.scenarios.stage.Stage;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * What {@code troupe up} runs: the nodes of a script, without its faults and checks.
 *
 * @param settings in place of the script's
 * @param pattern the pattern that the live page shows first
 * @param hints commands to try; a format of one node's URL and this command's name
 * @param hasTraffic whether the script's clients run
 */
record Launch(
    Script script,
    Config settings,
    String title,
    String pattern,
    String hints,
    boolean hasTraffic) {

  static Launch of(Script script) {
    return new Launch(
        script, script.settings(), script.name(), Catalog.shownBy(script.name()), "", true);
  }

  Job job() {
    return JobRegistry.job(script);
  }

  Stage.Side side() {
    return new Stage.Side(
        job(),
        ScenarioNode.cast(job(), Optional.empty()),
        script.nodes(),
        1,
        Optional.empty(),
        settings,
        List.of(),
        script.workload());
  }

  /** Returns the script's clients. Nothing checks their history. */
  Clients clients(Scene scene) {
    var history = HistoryRecorder.inMemory(() -> scene.world().now().toNanos());
    return job().clients(ClientContext.of(scene, history, script.workload(), 1, Duration.ZERO));
  }

  String hints(URI node) {
    return hints.formatted(node, Installation.command());
  }

  /** Returns the text of the script with these manual faults in place of its own. */
  String byHand(List<Fault> faults) {
    return ScriptWriter.text(script.byHand(script.nodes(), faults));
  }
}
