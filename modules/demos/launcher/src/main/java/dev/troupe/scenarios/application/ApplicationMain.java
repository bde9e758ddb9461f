package dev.troupe.scenarios.application;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigValueFactory;
import dev.troupe.core.cluster.ContactsSetup;
import dev.troupe.core.extension.Troupe;
import dev.troupe.node.NodeMain;
import dev.troupe.node.Program;
import dev.troupe.workload.Defects;
import dev.troupe.workload.Definition;
import java.nio.file.Path;
import java.util.List;
import org.apache.pekko.actor.setup.Setup;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/** The main class of a node that runs a workload's application on a real JVM. */
public final class ApplicationMain {
  /** The system property that names the workload's class. */
  static final String WORKLOAD = "troupe.scenario.workload";

  private static final String SEEDS = "pekko.cluster.seed-nodes";

  private ApplicationMain() {}

  /**
   * Runs the node until it is stopped.
   *
   * @param args the node's configuration file, which includes the application's settings
   */
  public static void main(String[] args) {
    NodeMain.run(args, ApplicationMain::program);
  }

  private static Program program(Path file) {
    // The application may load its settings again.
    System.setProperty("config.file", file.toString());
    ConfigFactory.invalidateCaches();
    Config config =
        ConfigFactory.load()
            .withValue(
                "troupe.node.trace-measurements",
                ConfigValueFactory.fromIterable(List.of("heartbeat-received")));
    Definition<?> workload =
        Definition.of(ApplicationJob.load(System.getProperty(WORKLOAD)).orElseThrow());
    List<Setup> setups = List.of();
    if (config.getBoolean("troupe.cluster.formation")) {
      setups = List.of(new ContactsSetup(config.getStringList(SEEDS), true));
      config = config.withValue(SEEDS, ConfigValueFactory.fromIterable(List.of()));
    }
    return new Program(
        config, guardian -> start(workload, guardian), setups, ApplicationHost::addEndpoints);
  }

  private static Behavior<Void> start(Definition<?> workload, ActorContext<Void> guardian) {
    var trace = Troupe.get(guardian.getSystem()).node().trace();
    ActorFailures.report(workload, guardian.getSystem().classicSystem(), trace);
    try {
      return ApplicationHost.start(workload, guardian);
    } catch (Exception | LinkageError | AssertionError e) {
      String failure = "its start threw " + Defects.describe(e);
      trace.emit(ActorFailures.EVENT, "error", failure);
      guardian.getLog().error("The application cannot start", e);
      NodeMain.halt(1, "the application cannot start: " + failure);
      return Behaviors.stopped();
    }
  }
}
