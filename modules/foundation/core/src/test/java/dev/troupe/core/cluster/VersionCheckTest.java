package dev.troupe.core.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.actor.CoordinatedShutdown;
import org.apache.pekko.cluster.Cluster;
import org.apache.pekko.cluster.Valid$;
import org.apache.pekko.testkit.javadsl.TestKit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A node of this version joins a seed node that has the settings of another one. */
@Tag("slow")
class VersionCheckTest {

  private static final Duration TIMEOUT = Duration.ofSeconds(60);

  private static final Config CURRENT =
      ConfigFactory.parseString(
              """
              troupe.journal.class = dev.troupe.journal.LogJournal
              troupe.snapshot-store.class = dev.troupe.journal.snapshot.FileSnapshotStore
              pekko.actor.provider = cluster
              pekko.remote.artery.canonical { hostname = 127.0.0.1, port = 0 }
              pekko.cluster.jmx.enabled = off
              """)
          .withFallback(ConfigFactory.load());

  private static final Config VERSION_5 =
      ConfigFactory.parseString(
              "pekko.cluster.configuration-compatibility-check.checkers.troupe = \"\"")
          .withFallback(CURRENT);

  /** An absent setting would get its default again. */
  private static final Config VERSION_4 =
      ConfigFactory.parseString("troupe.file-dispatcher.type = null").withFallback(VERSION_5);

  @Test
  void admitsANodeThatWasRolledBackToThePreviousVersion() {
    var sent =
        CURRENT
            .withOnlyPath("troupe.journal.class")
            .withFallback(CURRENT.withOnlyPath("troupe.cluster.max-join-delay"));
    assertThat(new VersionCheck().check(sent, CURRENT)).isEqualTo(Valid$.MODULE$);
  }

  @Test
  void joinsThePreviousVersion() {
    join(VERSION_5, VersionCheckTest::awaitJoin);
  }

  @Test
  void joinsAClusterWithoutTroupe() {
    join(
        ConfigFactory.parseString("troupe.snapshot-store.class = null").withFallback(VERSION_4),
        VersionCheckTest::awaitJoin);
  }

  @Test
  void stopsInsteadOfJoiningAnOlderVersion() {
    join(
        VERSION_4,
        node -> {
          assertThat(node.getWhenTerminated()).succeedsWithin(TIMEOUT);
          assertThat(CoordinatedShutdown.get(node).getShutdownReason())
              .contains(CoordinatedShutdown.incompatibleConfigurationDetectedReason());
        });
  }

  private static void awaitJoin(ActorSystem node) {
    new TestKit(node)
        .awaitAssert(TIMEOUT, () -> assertThat(Cluster.get(node).state().getMembers()).hasSize(2));
  }

  private static void join(Config ofSeed, Consumer<ActorSystem> check) {
    var seed = ActorSystem.create("app", ofSeed);
    var node = ActorSystem.create("app", CURRENT);
    try {
      var address = Cluster.get(seed).selfAddress();
      Cluster.get(seed).join(address);
      Cluster.get(node).joinSeedNodes(List.of(address));
      check.accept(node);
    } finally {
      TestKit.shutdownActorSystem(node);
      TestKit.shutdownActorSystem(seed);
    }
  }
}
