package dev.troupe.cli.run;

import dev.troupe.cli.catalog.Catalog;
import dev.troupe.cli.catalog.Dashboards;
import dev.troupe.harness.script.Script;
import dev.troupe.reports.live.LivePage;
import dev.troupe.scenarios.stage.Scene;
import dev.troupe.scenarios.stage.Stage;
import java.net.URI;
import java.time.Duration;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * A stage that a page shows, the twin and then the pattern. Nobody breaks anything there by hand.
 */
record LiveStage(Stage stage, Script script, LivePage page) implements Stage {

  @Override
  public String world() {
    return stage.world();
  }

  @Override
  public String stamped(Duration now, String line) {
    return stage.stamped(now, line);
  }

  @Override
  public Scene open(Side side, Consumer<String> progress) {
    Scene scene = stage.open(side, progress);
    var addresses = new TreeMap<String, URI>();
    if (scene.access() instanceof Scene.Access.Http http) {
      scene.world().nodes().forEach(node -> addresses.put(node, http.addresses().apply(node)));
    }
    page.show(
        scene.world(),
        new LivePage.About(
            title(side),
            side.job().group().orElse(""),
            addresses,
            side.job().marks(),
            Catalog.shownBy(script.name()),
            Dashboards.of(side),
            Optional.empty()));
    return scene;
  }

  private String title(Side side) {
    String role = side.isTwin() ? ": the naive twin" : ": the pattern";
    return script.name() + (script.twin().isPresent() ? role : "");
  }
}
