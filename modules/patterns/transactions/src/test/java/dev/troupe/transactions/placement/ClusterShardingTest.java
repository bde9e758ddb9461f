package dev.troupe.transactions.placement;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.simulation.Simulation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.sharding.typed.ShardingEnvelope;
import org.apache.pekko.cluster.sharding.typed.javadsl.ClusterSharding;
import org.apache.pekko.cluster.sharding.typed.javadsl.Entity;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityTypeKey;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Why Cluster Sharding does not place the partitions. If a test fails with a later Pekko,
 * reconsider that.
 */
@Tag("slow")
class ClusterShardingTest {
  private static final EntityTypeKey<String> PROCESSOR =
      EntityTypeKey.create(String.class, "processor");

  private final List<String> runsOn = new ArrayList<>();

  /** The oldest node has the previous release, which does not know the entity type. */
  private Simulation startUpgrade(UnaryOperator<Entity<String, ShardingEnvelope<String>>> options) {
    var sim =
        Simulation.seeded(1)
            .config("pekko.actor.provider = cluster, pekko.persistence.journal.plugin = shared")
            .nodes(
                1,
                node ->
                    Behaviors.setup(
                        context -> {
                          new Placement(context.getSystem())
                              .oncePerJournal("processor", processor("old"));
                          return Behaviors.empty();
                        }))
            .start();
    sim.runFor(Duration.ofSeconds(10))
        .addNode(
            "n2",
            node ->
                Behaviors.setup(
                    context -> {
                      ClusterSharding.get(context.getSystem())
                          .init(options.apply(Entity.of(PROCESSOR, entity -> processor("new"))))
                          .tell(new ShardingEnvelope<>("0", "start"));
                      return Behaviors.empty();
                    }),
            "pekko.cluster.roles = [upgraded]");
    sim.eventually(Duration.ofMinutes(1), "a cluster", sim.cluster()::isWhole);
    return sim.runFor(Duration.ofMinutes(1));
  }

  private Behavior<String> processor(String release) {
    return Behaviors.setup(
        context -> {
          runsOn.add(release);
          return Behaviors.ignore();
        });
  }

  @Test
  void withoutARoleNoRequestIsDeliveredWhileTheOldestMemberLacksTheType() {
    startUpgrade(it -> it).close();
    assertThat(runsOn).containsExactly("old");
  }

  @Test
  void withARoleBothReleasesRunTheWork() {
    startUpgrade(it -> it.withRole("upgraded")).close();
    assertThat(runsOn).containsExactly("old", "new");
  }
}
