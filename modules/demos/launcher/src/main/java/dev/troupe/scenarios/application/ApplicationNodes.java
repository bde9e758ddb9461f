package dev.troupe.scenarios.application;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigValueFactory;
import dev.troupe.core.extension.Troupe;
import dev.troupe.core.node.NodeContext;
import dev.troupe.harness.cluster.ClusterSpec;
import dev.troupe.harness.cluster.NodeSpec;
import dev.troupe.harness.script.Workload;
import dev.troupe.harness.simulated.SimulatedWorld;
import dev.troupe.harness.world.WorldException;
import dev.troupe.management.api.Endpoints;
import dev.troupe.node.Node;
import dev.troupe.node.endpoints.EndpointSettings;
import dev.troupe.node.endpoints.NodeEndpoints;
import dev.troupe.scenarios.stage.HostedApplication;
import dev.troupe.scenarios.stage.Scene;
import dev.troupe.scenarios.stage.SharedDatabase;
import dev.troupe.scenarios.stage.SimulatedStage;
import dev.troupe.scenarios.stage.Stage;
import dev.troupe.simulation.ApplicationRun;
import dev.troupe.simulation.UserCode;
import dev.troupe.simulation.network.LinkSettings;
import dev.troupe.simulation.network.Messages;
import dev.troupe.simulation.pekko.FailureHooks;
import dev.troupe.simulation.pekko.LoadedSettings;
import dev.troupe.workload.Definition;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/** Starts the nodes of a workload's application, on real JVMs or in the simulation. Thread-safe. */
final class ApplicationNodes implements HostedApplication {
  /** The workload's setting with further options for the JVM of each node. */
  static final String JVM_OPTIONS = "jvm-options";

  /** An application is likely to serve on 8080 itself. */
  private static final int API_PORT = 25_580;

  private static final String BACKUP = "troupe.cluster-journal.backup.folder";

  private record Shape(Config settings, List<String> nodes) {}

  /**
   * @param renamed the script's settings, with the nodes' names
   * @param ofNodes by node, the settings that depend on its name
   */
  private record Resolved(Config renamed, Config common, Map<String, Config> ofNodes) {}

  private final Class<?> workload;
  private final ApplicationSettings application;

  /** Resolving the settings takes longer than simulating a node for several seconds. */
  private final Map<Shape, Resolved> simulated = new ConcurrentHashMap<>();

  /** The application's own settings that any script has set so far. */
  private final Set<String> scriptedKeys = new ConcurrentSkipListSet<>();

  ApplicationNodes(Class<?> workload, ApplicationSettings application) {
    this.workload = workload;
    this.application = application;
  }

  @Override
  public Config config(Config settings, int nodes) {
    return application.resolve(application.renamed(settings, nodes), "node-1");
  }

  @Override
  public ClusterSpec onJvms(ClusterSpec spec, Workload script) {
    Config settings = application.renamed(spec.extra(), spec.nodes().size());
    if (!application.resolve(settings, "node-1").getString(BACKUP).isEmpty()) {
      String folder = spec.runFolder().resolve("backups").toAbsolutePath().toString();
      settings = settings.withValue(BACKUP, ConfigValueFactory.fromAnyRef(folder));
    }
    // The application may call other services with TLS, and needs more memory than a role.
    var flags = new ArrayList<>(spec.jvmFlags());
    flags.removeIf(it -> it.matches("-Djavax.net.ssl.*|-Xmx.*|-Xss.*"));
    flags.add("-Xmx256m");
    flags.add("-javaagent:" + FailureHooks.agentJar());
    flags.add("-Xlog:cds=off"); // The archive was made without that agent, which is harmless.
    flags.add("-D%s=%s".formatted(ApplicationMain.WORKLOAD, workload.getName()));
    String options = script.text(JVM_OPTIONS, "").strip();
    if (options.matches(".*-XX:\\+Use\\w+GC.*")) {
      flags.removeIf(it -> it.matches("-XX:\\+Use\\w+GC")); // The JVM rejects two collectors.
    }
    flags.addAll(options.isEmpty() ? List.of() : List.of(options.split("\\s+")));
    return ClusterSpec.of(spec.runFolder(), ApplicationMain.class.getName(), spec.nodes())
        .withStartLimit(spec.startLimit())
        .withBaseConfig(application.resource())
        .withExtra(settings)
        .withJvmFlags(flags)
        .withHttpPort(API_PORT);
  }

  @Override
  public Scene simulate(Stage.Side side, Messages messages) {
    List<String> nodes = side.nodes().stream().map(NodeSpec::id).toList();
    Resolved settings = simulated.computeIfAbsent(new Shape(side.settings(), nodes), this::resolve);
    rejectStaleStatics(side.settings(), settings.common());
    var guardians = new LinkedHashMap<String, Function<NodeContext, Behavior<?>>>();
    nodes.forEach(it -> guardians.put(it, node -> guardian()));
    var world = new SimulatedWorld(side.seed(), LinkSettings.LOCAL_NETWORK, messages, guardians);
    Optional<SharedDatabase> database =
        side.job().schema().map(it -> SharedDatabase.open(it, false));
    Config url = database.map(it -> it.addUrl(ConfigFactory.empty())).orElse(ConfigFactory.empty());
    var ofNodes = new TreeMap<>(settings.ofNodes());
    ofNodes.replaceAll((node, own) -> url.withFallback(own));
    world.runApplication(settings.common(), ofNodes, side.folder().isPresent());
    world.onReconfigure(reconfiguration(settings.renamed()));
    Definition.of(workload).allowedFailures().forEach(world::allowFailure);
    world.allowFailure(UserCode.InjectedFailure.class);
    SimulatedStage.allowFailures(world, side, settings.common());
    var access = new Scene.Access.Direct(world, (system, host) -> endpoints(system));
    return new Scene(world, access, () -> Optional.of(world.hash()), database);
  }

  /** A static field is initialized once in this JVM, but a real node would load its settings. */
  private void rejectStaleStatics(Config script, Config current) {
    script.entrySet().stream()
        .map(Map.Entry::getKey)
        .filter(it -> !it.startsWith("pekko.") && !it.startsWith("troupe."))
        .forEach(scriptedKeys::add);
    for (var loaded : LoadedSettings.ofInitializers().entrySet()) {
      for (String key : scriptedKeys) {
        // Settings that lack the key are those of another application.
        Optional<Object> kept = valueOf(loaded.getValue(), key);
        if (kept.isPresent() && !kept.equals(valueOf(current, key))) {
          throw new WorldException(
              "%s called ConfigFactory.load() for a static field in an earlier run, and so has another value of %s than this script. Read system.settings().config() instead, or simulate this script in its own JVM"
                  .formatted(loaded.getKey(), key));
        }
      }
    }
  }

  private static Optional<Object> valueOf(Config settings, String key) {
    return settings.hasPath(key) ? Optional.of(settings.getAnyRef(key)) : Optional.empty();
  }

  private Resolved resolve(Shape shape) {
    Config renamed = application.renamed(shape.settings(), shape.nodes().size());
    Config first = application.resolve(renamed, shape.nodes().getFirst());
    var ofNodes = new TreeMap<String, Config>();
    for (String node : shape.nodes()) {
      ofNodes.put(node, ApplicationSettings.difference(application.resolve(renamed, node), first));
    }
    return new Resolved(renamed, ApplicationRun.onNodes(first, shape.nodes()), ofNodes);
  }

  /** As on a real JVM, a changed setting also changes its copies. */
  private BiFunction<String, Config, Config> reconfiguration(Config initial) {
    var current = new TreeMap<String, Config>();
    return (node, changes) -> {
      Config before = current.getOrDefault(node, initial);
      Config after = changes.withFallback(before);
      current.put(node, after);
      return ApplicationSettings.difference(
          application.resolve(after, node), application.resolve(before, node));
    };
  }

  private Behavior<Void> guardian() {
    return Behaviors.setup(
        context -> {
          Node.traceStart(context.getSystem());
          return ApplicationHost.start(Definition.of(workload), context);
        });
  }

  private static Endpoints endpoints(ActorSystem<?> system) {
    NodeContext node = Troupe.get(system).node();
    return ApplicationHost.addEndpoints(
        system, NodeEndpoints.of(system, node, EndpointSettings.of(system)));
  }
}
