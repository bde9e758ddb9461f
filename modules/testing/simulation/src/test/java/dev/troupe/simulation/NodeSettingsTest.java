package dev.troupe.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.troupe.simulation.cluster.Shop;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The roles, the log and the class loader of a node. */
class NodeSettingsTest {

  private static SimulationBuilder cluster() {
    return Simulation.seeded(1)
        .nodes(2, node -> Behaviors.empty())
        .config("pekko.actor.provider = cluster");
  }

  @Test
  void eachNodeHasItsOwnRoles() {
    try (var sim =
        cluster().config("pekko.cluster.roles = [back]").roles("n2", "front", "api").start()) {
      assertThat(sim.nodes())
          .map(
              it ->
                  it.incarnation()
                      .system()
                      .settings()
                      .config()
                      .getStringList("pekko.cluster.roles"))
          .containsExactly(List.of("back"), List.of("front", "api"));
    }
    assertThatThrownBy(() -> cluster().roles("n3", "front")).hasMessageContaining("no node 'n3'");
  }

  @Test
  void pekkosLogChangesNeitherTheTraceNorTheOutcome() {
    List<String> log = new ArrayList<>();
    String silent = run("", log);
    assertThat(log).isEmpty();
    assertThat(run("pekko.loglevel = INFO", log)).isEqualTo(silent);
    assertThat(log)
        .anyMatch(it -> it.matches(".* n1 INFO .*to \\[Up]"))
        .anyMatch(it -> it.matches(".* n2 ERROR .*handled.*IllegalStateException.*"));
  }

  @Test
  void logLevelOfAnIncludedFileIsIgnored(@TempDir Path folder) throws Exception {
    Path file = Files.writeString(folder.resolve("application.conf"), "pekko.loglevel = INFO");
    List<String> log = new ArrayList<>();
    run("include required(url(\"%s\"))".formatted(file.toUri()), log);
    assertThat(log).isEmpty();
  }

  private static String run(String settings, List<String> log) {
    try (var sim = cluster().config(settings).start()) {
      sim.node("n2")
          .call(
              "log", it -> it.classicSystem().log().error(new IllegalStateException(), "handled"));
      Shop.awaitWholeCluster(sim);
      log.addAll(sim.log());
      return sim.trace().hash();
    }
  }

  @Test
  void nodesLoadClassesThroughTheContextClassLoader() {
    Thread thread = Thread.currentThread();
    ClassLoader usual = thread.getContextClassLoader();
    var launcher = new ClassLoader(usual) {};
    thread.setContextClassLoader(launcher);
    try (var sim = cluster().node("n3", Release.of("1.0.0", node -> Behaviors.empty())).start()) {
      assertThat(sim.nodes())
          .allMatch(
              it ->
                  it.incarnation().system().dynamicAccess().classLoader().getParent() == launcher);
    } finally {
      thread.setContextClassLoader(usual);
    }
  }
}
