package dev.troupe.node;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import dev.troupe.core.extension.NodeSetup;
import dev.troupe.core.extension.Troupe;
import dev.troupe.core.live.LiveNode;
import dev.troupe.core.node.NodeContext;
import dev.troupe.core.settings.SettingsException;
import dev.troupe.core.trace.Trace;
import dev.troupe.node.endpoints.EndpointSettings;
import dev.troupe.node.http.Api;
import dev.troupe.node.metrics.Metrics;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.apache.pekko.actor.BootstrapSetup;
import org.apache.pekko.actor.setup.ActorSystemSetup;
import org.apache.pekko.actor.setup.Setup;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.Cluster;
import org.apache.pekko.remote.RemoteTransportException;

/** A running node: one actor system, its {@link Program}, and the HTTP API. */
public final class Node {

  /** If joining takes longer, the API starts anyway and can report what the node is waiting for. */
  private static final Duration JOINING_FIRST = Duration.ofSeconds(3);

  private final Metrics metrics = new Metrics();
  private final Config config;
  private final NodeSettings settings;
  private final ActorSystem<Void> system;
  private final ApiServer http;

  /**
   * Starts a node in this JVM and returns when its API is being served. The node first gets a short
   * time to join its cluster, because doing both at once delays the other nodes on a busy machine.
   *
   * @param config from {@link NodeConfig}
   * @param roles the available roles
   * @param listener notified when a protocol stops, which stops the node
   * @throws SettingsException if a setting is invalid, an address is in use, or the data is
   *     unusable; nothing is left running
   */
  public static Node start(Config config, Roles roles, Guardian.TerminationListener listener) {
    return new Node(RoleProgram.of(config, roles, listener), Instrumentation.load());
  }

  /**
   * Starts a node with fault injection.
   *
   * @throws SettingsException as above
   */
  Node(Program program, Instrumentation instrumentation) {
    this.config = program.config();
    this.settings = NodeSettings.from(config);
    Addresses.check(settings, config);
    var started = new CompletableFuture<NodeContext>();
    system = createSystem(guardian(program, started), program.setups(), instrumentation);
    var member = new CountDownLatch(1);
    Cluster.get(system).registerOnMemberUp(member::countDown);
    try {
      member.await(JOINING_FIRST.toMillis(), TimeUnit.MILLISECONDS);
      NodeContext node = started.join();
      var table = Api.endpoints(system, node, EndpointSettings.of(system), settings.tokens());
      var api = Api.handler(system, program.endpoints().apply(system, table), settings.tokens());
      http = ApiServer.bind(system, settings, api);
    } catch (SettingsException e) {
      system.terminate();
      throw e;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      system.terminate();
      throw new IllegalStateException("interrupted while joining the cluster", e);
    }
  }

  private Behavior<Void> guardian(Program program, CompletableFuture<NodeContext> started) {
    return Behaviors.setup(
        context -> {
          try {
            metrics.bindTo(context.getSystem());
            traceStart(context.getSystem());
            Behavior<Void> behavior = program.guardian().apply(context);
            started.complete(Troupe.get(context.getSystem()).node());
            return behavior;
          } catch (RuntimeException e) {
            started.completeExceptionally(e);
            throw e;
          }
        });
  }

  /** Reports {@code node-started} now, and {@code member-up} when the node has joined. */
  public static void traceStart(ActorSystem<?> system) {
    Trace trace = Troupe.get(system).node().trace();
    trace.emit("node-started");
    Cluster.get(system).registerOnMemberUp(() -> trace.emit("member-up"));
  }

  private ActorSystem<Void> createSystem(
      Behavior<Void> guardian, List<Setup> more, Instrumentation instrumentation) {
    var trace = open("troupe.node.trace", settings.trace());
    var messages = open("troupe.node.messages", settings.messages());
    var own = settings.data().plugins().withFallback(config);
    try {
      var base =
          settings.messages().isPresent()
              ? instrumentation.recordingMessages(own, settings.id(), messages)
              : ActorSystemSetup.create(BootstrapSetup.create(own));
      var setup =
          base.and(new NodeSetup(it -> instrumentation.over(LiveNode.of(settings.id(), it, trace))))
              .and(settings.data().storage(metrics, instrumentation));
      for (Setup other : more) {
        setup = setup.and(other);
      }
      return ActorSystem.create(guardian, "troupe", setup);
    } catch (RemoteTransportException e) {
      throw Addresses.artery(config, e);
    } catch (ConfigException e) {
      throw new SettingsException("invalid Pekko setting: " + e.getMessage());
    }
  }

  private Trace open(String key, Optional<Path> file) {
    if (file.isEmpty()) {
      return Trace.none();
    }
    try {
      return TraceFile.open(
          settings.id(), file.get(), config.getStringList("troupe.node.trace-measurements"));
    } catch (IOException e) {
      throw StartFailures.of(
          "%s = %s cannot be written (%s): name a writable file, or leave it empty"
              .formatted(key, file.get(), e),
          e);
    }
  }

  /** Returns the actor system. The node stops when it terminates. */
  public ActorSystem<Void> system() {
    return system;
  }

  /** Returns the address of the API. */
  public InetSocketAddress http() {
    return http.address();
  }

  /** Returns the URL of the API. */
  public String url() {
    return http.url();
  }
}
