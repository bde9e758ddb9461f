package dev.troupe.replication.store;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import dev.troupe.core.node.NodeId;
import dev.troupe.core.retention.Plugins;
import dev.troupe.core.settings.SettingsException;
import java.util.List;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.typed.ChildFailed;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.persistence.testkit.javadsl.EventSourcedBehaviorTestKit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class RingKeeperTest {

  private static final Ring THREE = ring(64, "n1", "n2", "n3");

  private final ActorTestKit kit =
      ActorTestKit.create(
          EventSourcedBehaviorTestKit.config()
              .withFallback(ConfigFactory.parseString("pekko.actor.provider = local"))
              .withFallback(ConfigFactory.load()));

  @AfterEach
  void stop() {
    kit.shutdownTestKit();
  }

  private static Ring ring(int partitions, String... nodes) {
    return new Ring(List.of(nodes).stream().map(NodeId::new).toList(), partitions, 3);
  }

  /** Returns whether the node accepts this ring, or the reason why not. */
  private Object start(Ring ring) {
    var told = kit.createTestProbe(Object.class);
    var parent =
        kit.spawn(
            Behaviors.setup(
                context -> {
                  var keeper =
                      Behaviors.<RingKeeper.Command>setup(
                          actor ->
                              new RingKeeper(
                                  actor,
                                  new NodeId("n1"),
                                  ring,
                                  true,
                                  Plugins.DEFAULT,
                                  known -> told.getRef().tell("fits")));
                  context.watch(context.spawn(keeper, "ring"));
                  return Behaviors.receive(Object.class)
                      .onSignal(
                          ChildFailed.class,
                          failed -> {
                            told.getRef().tell(failed.cause());
                            return Behaviors.same();
                          })
                      .build();
                }));
    Object answer = told.receiveMessage();
    kit.stop(parent);
    return answer;
  }

  @Test
  void changedFixedRingIsRejectedNamingBoth() {
    assertThat(start(THREE)).isEqualTo("fits");
    for (Ring other : List.of(ring(64, "n1", "n2", "n3", "n4", "n5"), ring(32, "n1", "n2", "n3"))) {
      assertThat(start(other))
          .isInstanceOfSatisfying(
              SettingsException.class,
              refused ->
                  assertThat(refused)
                      .hasMessageContaining("nodes = " + other.nodes())
                      .hasMessageContaining("partitions = " + other.partitions())
                      .hasMessageContaining(
                          "nodes = [n1, n2, n3], partitions = 64, replication-factor = 3")
                      .hasMessageContaining("set nodes, partitions and replication-factor back"));
    }
    assertThat(start(THREE)).isEqualTo("fits");
  }
}
