package dev.troupe.core.extension;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigValueFactory;
import dev.troupe.core.actor.Actors;
import dev.troupe.core.actor.PerSystem;
import dev.troupe.core.codec.JacksonVersion;
import dev.troupe.core.live.LiveNode;
import dev.troupe.core.monitoring.Monitoring;
import dev.troupe.core.node.Delegated;
import dev.troupe.core.node.NodeContext;
import dev.troupe.core.node.NodeId;
import dev.troupe.core.settings.Keys;
import dev.troupe.core.settings.SettingsException;
import dev.troupe.core.trace.Trace;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.pekko.actor.CoordinatedShutdown;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.Extension;
import org.apache.pekko.actor.typed.Props;
import org.apache.pekko.actor.typed.Terminated;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apiguardian.api.API;

/**
 * The Pekko extension that holds this node's identity: {@code troupe.node-name} and {@code
 * troupe.voters}. The extensions of the patterns build on it. Thread-safe.
 */
@API(status = API.Status.STABLE)
public final class Troupe implements Extension {

  private static final String NAME = "troupe.node-name";
  private static final String VOTERS = "troupe.voters";

  private static final PerSystem<Troupe> INSTANCE = new PerSystem<>(Troupe::new);

  private static final PerSystem<AtomicReference<Runnable>> CHECK =
      new PerSystem<>(system -> new AtomicReference<>(() -> {}));

  private enum Reason implements CoordinatedShutdown.Reason {
    ESSENTIAL_ACTOR_STOPPED
  }

  private record Monitored(NodeContext node, Trace trace) implements Delegated {}

  /**
   * Spawns essential actors, and stops the node if one of them stops.
   *
   * @hidden
   */
  @API(status = API.Status.INTERNAL)
  public interface Parent {
    <M> ActorRef<M> spawn(Behavior<M> behavior, String name);
  }

  private final ThreadLocal<Parent> parent = new ThreadLocal<>();
  private final ActorSystem<?> system;
  private final NodeContext node;
  private final List<String> voters;

  private Troupe(ActorSystem<?> system) {
    JacksonVersion.check();
    CHECK.in(system).get().run();
    this.system = system;
    var keys = new Keys(system.settings().config());
    var plain =
        system
            .settings()
            .setup()
            .get(NodeSetup.class)
            .map(setup -> setup.nodeOf(system))
            .orElseGet(() -> LiveNode.of(name(keys), system, Trace.none()));
    this.node = new Monitored(plain, plain.trace().andThen(Monitoring.get(system)));
    var listed = keys.texts(VOTERS);
    listed.forEach(voter -> nodeId(keys, VOTERS, voter));
    boolean isAlone = listed.isEmpty() && system.address().hasLocalScope();
    this.voters = isAlone ? List.of(node.id().name()) : listed;
    if (voters.equals(List.of(node.id().name())) && keys.flag("troupe.warn-if-single")) {
      system
          .log()
          .warn(
              "Troupe runs as the single node '{}', which is for development: nothing is replicated. List three nodes in {} to tolerate a failure. If your settings do list them, check their includes: Config skips a file whose required include is missing",
              node.id(),
              VOTERS);
    }
  }

  /**
   * Returns the extension, and starts it on first use.
   *
   * @throws SettingsException if a setting is invalid; the message names the key
   */
  public static Troupe get(ActorSystem<?> system) {
    return INSTANCE.in(system);
  }

  /** Sets a check that can refuse the start of any extension, but not of an unrelated system. */
  @API(status = API.Status.INTERNAL)
  public static void checkAtFirstUse(ActorSystem<?> system, Runnable check) {
    CHECK.in(system).set(check);
  }

  /**
   * Returns this node's name, clocks and trace, which the actor protocols take as an argument. The
   * trace feeds {@link Monitoring}.
   */
  public NodeContext node() {
    return node;
  }

  /**
   * Returns the system's configuration, with the voters in each of these node lists that is empty.
   *
   * @throws SettingsException if such a list is empty on a cluster node that has no voters. Each
   *     node would otherwise decide alone
   */
  @API(status = API.Status.INTERNAL)
  public Config configWithVoters(String... nodeLists) {
    Config config = system.settings().config();
    for (String key : nodeLists) {
      if (config.getStringList(key).isEmpty()) {
        if (voters.isEmpty()) {
          throw SettingsException.of(
              config, VOTERS, "list the nodes that store the data, the same on all nodes");
        }
        config = config.withValue(key, ConfigValueFactory.fromIterable(voters));
      }
    }
    return config;
  }

  /**
   * Starts an actor that the node cannot work without. If it stops, for example because its disk
   * failed, the actor system shuts down, so that other nodes take over.
   */
  @API(status = API.Status.INTERNAL)
  public <M> ActorRef<M> spawnEssential(Behavior<M> behavior, String name) {
    return spawnEssential(behavior, name, Props.empty());
  }

  /** The same on another dispatcher, unless the actor is part of a role. */
  @API(status = API.Status.INTERNAL)
  public <M> ActorRef<M> spawnEssential(Behavior<M> behavior, String name, Props props) {
    if (isStartingRole()) {
      return parent.get().spawn(behavior, name);
    }
    var actor = system.systemActorOf(behavior, "troupe-" + name, props);
    Behavior<Void> watcher =
        Behaviors.setup(
            context -> {
              context.watch(actor);
              return Behaviors.receive(Void.class)
                  .onSignal(Terminated.class, stopped -> shutDownAfter(name))
                  .build();
            });
    Actors.start(system, "troupe-watcher-" + name, watcher);
    return actor;
  }

  /** Starts extensions on this thread, and leaves their essential actors to another parent. */
  @API(status = API.Status.INTERNAL)
  public void startUnder(Parent other, Runnable extensions) {
    parent.set(other);
    try {
      extensions.run();
    } finally {
      parent.remove();
    }
  }

  /** Returns whether this thread is in {@link #startUnder}, as when a node starts a role. */
  @API(status = API.Status.INTERNAL)
  public boolean isStartingRole() {
    return parent.get() != null;
  }

  private Behavior<Void> shutDownAfter(String name) {
    shutDown(
        "Troupe's actor '%s' has stopped, so this node shuts down. See the errors above"
            .formatted(name));
    return Behaviors.stopped();
  }

  /**
   * Logs an error and shuts the actor system down as failed, unless it is already shutting down.
   */
  @API(status = API.Status.INTERNAL)
  public void shutDown(String error) {
    var shutdown = CoordinatedShutdown.get(system);
    if (shutdown.getShutdownReason().isEmpty() && !StoppedNode.hasStopped(system)) {
      system.log().error(error);
      shutdown.runAll(Reason.ESSENTIAL_ACTOR_STOPPED);
    }
  }

  private NodeId name(Keys keys) {
    String name = keys.config().getString(NAME);
    return nodeId(keys, NAME, name.isEmpty() ? system.address().getHost().orElse("local") : name);
  }

  private static NodeId nodeId(Keys keys, String key, String name) {
    return keys.validated(key, () -> new NodeId(name));
  }
}
