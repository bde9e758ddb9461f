package dev.troupe.spring;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigValueFactory;
import dev.troupe.starter.testnode.TestNode;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.apache.pekko.actor.BootstrapSetup;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.Cluster;
import org.springframework.core.env.MapPropertySource;

/** Replaces the application's folders and cluster, except for what the test itself sets. */
final class TestSetup {
  /** Other overrides are derived from these. */
  private static final List<String> SUBSTITUTED =
      List.of("troupe.node-name", "troupe.data-directory", "troupe.cluster-journal.folder");

  private final TestNode node;
  private final TestSettings own;
  private final boolean hasOwnCluster;

  TestSetup(TestNode node, TestSettings own) {
    this.node = node;
    this.own = own;
    this.hasOwnCluster =
        Stream.of("troupe.voters", "troupe.cluster-journal.nodes", "pekko.cluster.seed-nodes")
                .anyMatch(own::has)
            || own.value("troupe.production", Boolean.class).orElse(false);
  }

  /** These are properties, so that a replaced value's placeholder need not be resolvable. */
  MapPropertySource overrides() {
    Config overrides = node.privateStorage();
    if (!hasOwnCluster) {
      overrides =
          overrides
              .withFallback(TestNode.singleVoter())
              .withFallback(ConfigFactory.parseResources(TestSetup.class, "private-cluster.conf"));
    }
    for (String path : SUBSTITUTED) {
      var value = own.value(path, String.class);
      if (value.isPresent()) {
        overrides = overrides.withValue(path, ConfigValueFactory.fromAnyRef(value.get()));
      }
    }
    var properties = new TreeMap<String, Object>();
    Stream.concat(
            overrides.resolve().entrySet().stream()
                // A value with a random part must be evaluated only once.
                .filter(it -> SUBSTITUTED.contains(it.getKey()) || !own.has(it.getKey())),
            TestNode.noExit().entrySet().stream())
        .forEach(it -> properties.put(it.getKey(), it.getValue().unwrapped()));
    return new MapPropertySource("troupeTestNode", properties);
  }

  ActorSystem<Void> start(String name, BootstrapSetup settings) {
    ActorSystem<Void> system =
        ActorSystem.create(Behaviors.empty(), name, node.setup().and(settings));
    if (!hasOwnCluster && system.address().hasGlobalScope()) {
      Cluster.get(system).join(system.address());
    }
    return system;
  }
}
