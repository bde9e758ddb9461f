package dev.troupe.simulation.pekko;

import com.typesafe.config.Config;
import dev.troupe.core.extension.NodeSetup;
import dev.troupe.core.live.ClockSetup;
import dev.troupe.core.live.ClusterDiscovery;
import dev.troupe.core.live.LiveNode;
import dev.troupe.core.monitoring.LogSetup;
import dev.troupe.core.node.CallThreads;
import dev.troupe.core.node.NodeContext;
import dev.troupe.journal.JournalFailureSetup;
import dev.troupe.journal.JournalStorageSetup;
import dev.troupe.log.storage.Storage;
import org.apache.pekko.actor.BootstrapSetup;
import org.apache.pekko.actor.setup.ActorSystemSetup;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.receptionist.ReceptionistSetup;
import org.apache.pekko.serialization.jackson.JacksonObjectMapperProviderSetup;

/** Gives the ActorSystem of an incarnation its name, classes, disk, clocks and log. */
final class SystemSetup {

  private static final ClassLoader QUIET = new QuietClassLoader(SystemSetup.class.getClassLoader());

  private final Incarnation incarnation;
  private final Incarnation.Environment node;
  private ClassLoader classes = ReleaseClassLoader.ofTest();
  private boolean hasOwnClasses = classes != SystemSetup.class.getClassLoader();

  SystemSetup(Incarnation incarnation, Incarnation.Environment node) {
    this.incarnation = incarnation;
    this.node = node;
  }

  void useClasses(ClassLoader ofRelease) {
    classes = ofRelease;
    hasOwnClasses = true;
  }

  String systemName(Config config) {
    return SystemConfig.isCluster(config) ? SystemConfig.CLUSTER : incarnation.host();
  }

  /** Returns the application's own setup with the simulation's parts. */
  ActorSystemSetup over(ActorSystemSetup own, Config config) {
    boolean isInCluster = SystemConfig.isCluster(config);
    SharedState shared = node.sharedState();
    var mappers = hasOwnClasses ? shared.mappers(config, classes) : shared.mappers(config);
    ActorSystemSetup common =
        own.and(
                BootstrapSetup.create(
                        ManagementConfig.at(incarnation.host(), mappers.withMergedSettings(config)))
                    .withClassloader(hasOwnClasses ? new QuietClassLoader(classes) : QUIET))
            .and(
                own.get(JacksonObjectMapperProviderSetup.class)
                    .orElse(JacksonObjectMapperProviderSetup.create(mappers)))
            .and(
                JournalStorageSetup.withGossip(
                    plugin -> folder(folderOf(plugin)), node::monotonicNanos))
            .and(new ClockSetup(node::monotonicNanos))
            .and(new NodeSetup(made -> isInCluster ? withClusterDiscovery(made) : node.context()))
            .and(new LogSetup((level, event, line, failure) -> node.log(level.name(), line)))
            .and(new CallThreads.Replacement(new NodeThreads(incarnation)))
            .and(new DiskSetup(this::folder))
            .and(new ContextSetup(node.context()))
            .and(shared.database())
            .and(shared.skipped())
            .and(
                new JournalFailureSetup(
                    cause -> node.ended(incarnation, "its journal failed: " + cause)));
    return isInCluster ? common : common.and(new ReceptionistSetup(node::receptionist));
  }

  /** In a cluster, Troupe's extensions find each other through Pekko, as they do on real nodes. */
  private NodeContext withClusterDiscovery(ActorSystem<?> made) {
    var own = node.context();
    return new LiveNode(
        own.id(), own.monotonic(), own.wall(), new ClusterDiscovery(made, own.id()), own.trace());
  }

  /**
   * A step that continues after its node crashed must not reach the disk of the next incarnation.
   */
  private Storage folder(String name) {
    if (!incarnation.alive()) {
      throw new IllegalStateException(incarnation.name() + " is down, and so is its disk");
    }
    return node.folder(name);
  }

  private static String folderOf(String plugin) {
    return switch (plugin) {
      case "troupe.journal" -> "journal";
      case "troupe.snapshot-store" -> "snapshots";
      default -> plugin; // a second journal
    };
  }
}
