package dev.troupe.node;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigFactory;
import dev.troupe.core.cluster.Formation;
import dev.troupe.core.cluster.LinkWatch;
import dev.troupe.core.cluster.Watchdog;
import dev.troupe.core.extension.NodeSetup;
import dev.troupe.core.extension.Troupe;
import dev.troupe.core.live.LiveNode;
import dev.troupe.core.node.NodeContext;
import dev.troupe.core.settings.RenamedSettings;
import dev.troupe.core.settings.SettingsException;
import dev.troupe.core.trace.Trace;
import dev.troupe.journal.FolderWatch;
import dev.troupe.journal.JournalFailureSetup;
import dev.troupe.node.endpoints.EndpointSettings;
import dev.troupe.node.http.Api;
import dev.troupe.node.http.RequestTimeout;
import dev.troupe.node.metrics.Metrics;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.apache.pekko.actor.BootstrapSetup;
import org.apache.pekko.actor.setup.ActorSystemSetup;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.Cluster;
import org.apache.pekko.remote.RemoteTransportException;

/** A running node: one actor system, the protocols of its roles, and the HTTP API. */
public final class Node {

  /** If joining takes longer, the API starts anyway and can report what the node is waiting for. */
  private static final Duration JOINING_FIRST = Duration.ofSeconds(3);

  /** Pekko sets no value for this key. */
  private static final String HANDOVER_PHASE =
      "pekko.coordinated-shutdown.phases.before-cluster-shutdown.timeout";

  private final Metrics metrics = new Metrics();
  private final Config config;
  private final NodeSettings settings;
  private final Guardian.TerminationListener listener;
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
    return new Node(config, roles, listener, Instrumentation.load());
  }

  /**
   * Starts a node with fault injection.
   *
   * @throws SettingsException as above
   */
  Node(
      Config config,
      Roles roles,
      Guardian.TerminationListener listener,
      Instrumentation instrumentation) {
    this.config = config;
    this.listener = listener;
    this.settings = NodeSettings.from(config, roles);
    var starters = roles.starters(settings.id(), settings.roles(), config);
    var endpoints = EndpointSettings.from(config);
    RequestTimeout.check(config);
    TlsStores.check(config);
    var contacts = Addresses.contacts(settings, config);
    var storeJournal = new StoreJournal(settings.data(), config);
    settings.data().check(config);
    Addresses.check(settings, config);
    var context = new CompletableFuture<NodeContext>();
    system = createSystem(guardian(starters, context), storeJournal, instrumentation);
    Formation.start(system, contacts, context.join());
    Watchdog.start(system, context.join(), false);
    LinkWatch.start(system, contacts, context.join());
    FolderWatch.start(system.classicSystem(), settings.data().journal());
    var member = new CountDownLatch(1);
    Cluster.get(system)
        .registerOnMemberUp(
            () -> {
              context.join().trace().emit("member-up");
              member.countDown();
            });
    try {
      member.await(JOINING_FIRST.toMillis(), TimeUnit.MILLISECONDS);
      var api = Api.handler(system, context.join(), endpoints, settings.tokens());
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

  /** The node context needs the actor system, so it is created when the guardian starts. */
  private Behavior<Void> guardian(
      List<Roles.Starter> starters, CompletableFuture<NodeContext> made) {
    return Behaviors.setup(
        context -> {
          metrics.bindTo(context.getSystem());
          var node = Troupe.get(context.getSystem()).node();
          made.complete(node);
          node.trace().emit("node-started");
          return Guardian.create(node, starters, listener);
        });
  }

  /** Returns a timeout for the shutdown's phase that is long enough to hand over the hints. */
  private static Duration handoverPhase(Config config) {
    Duration hints =
        RenamedSettings.apply(config).getDuration("troupe.hints.handover-timeout").plusSeconds(1);
    Duration usual =
        config.getDuration(
            config.hasPath(HANDOVER_PHASE)
                ? HANDOVER_PHASE
                : "pekko.coordinated-shutdown.default-phase-timeout");
    return hints.compareTo(usual) > 0 ? hints : usual;
  }

  private ActorSystem<Void> createSystem(
      Behavior<Void> guardian, StoreJournal storeJournal, Instrumentation instrumentation) {
    var trace = open("troupe.node.trace", settings.trace());
    var messages = open("troupe.node.messages", settings.messages());
    // Cluster roles publish the node's id and roles to the other members.
    var roles = new ArrayList<>(settings.roles());
    roles.add("id-" + settings.id());
    var own =
        ConfigFactory.parseMap(
                Map.of(
                    "pekko.cluster.roles",
                    roles,
                    // Formation joins instead: Pekko's attempts are expensive for the members.
                    NodeConfig.SEEDS,
                    List.of(),
                    "troupe.cluster.formation", // the node always starts these two itself
                    false,
                    "troupe.cluster.watchdog",
                    false,
                    HANDOVER_PHASE,
                    handoverPhase(config)))
            .withFallback(settings.data().plugins())
            .withFallback(config);
    try {
      var base =
          settings.messages().isPresent()
              ? instrumentation.recordingMessages(own, settings.id(), messages)
              : ActorSystemSetup.create(BootstrapSetup.create(own));
      var setup =
          base.and(new JournalFailureSetup(cause -> listener.ended("journal", cause)))
              .and(new NodeSetup(it -> instrumentation.over(LiveNode.of(settings.id(), it, trace))))
              .and(storeJournal)
              .and(settings.data().storage(metrics, instrumentation));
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
      throw new SettingsException(
          "%s = %s cannot be written (%s): name a writable file, or leave it empty"
              .formatted(key, file.get(), e));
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
