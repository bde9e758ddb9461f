package dev.troupe.consensus.replicatedlog;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Command;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Leadership;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.OpenSession;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Subscribe;
import dev.troupe.core.node.TestNode;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.persistence.testkit.PersistenceTestKitPlugin;
import org.apache.pekko.persistence.testkit.PersistenceTestKitSnapshotPlugin;
import org.apache.pekko.persistence.testkit.javadsl.PersistenceTestKit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A subscriber learns that its member has stopped leading, even if it does not watch it. */
class SubscriptionTest {

  private static final Duration TIMEOUT = Duration.ofSeconds(20);

  private final ActorTestKit kit =
      ActorTestKit.create(
          PersistenceTestKitPlugin.getInstance()
              .config()
              .withFallback(PersistenceTestKitSnapshotPlugin.config())
              .withFallback(ConfigFactory.load()));

  @AfterEach
  void stop() {
    kit.shutdownTestKit();
  }

  private void assertLeadershipEnds(Consumer<ActorRef<Command>> cause) {
    var node = new TestNode("n1", new TestNode.Directory(), 1);
    var member =
        kit.spawn(Replicator.create(node, "test", Words::new, Settings.small("voters = [n1]")));
    var subscriber = kit.<Leadership>createTestProbe();
    member.tell(new Subscribe(subscriber.getRef()));
    Leadership latest;
    do {
      latest = subscriber.receiveMessage(TIMEOUT);
    } while (latest instanceof ReplicatedLog.Following);
    cause.accept(member);
    kit.createTestProbe().expectTerminated(member, TIMEOUT);
    do {
      latest = subscriber.receiveMessage(TIMEOUT);
    } while (latest instanceof ReplicatedLog.Leading);
    assertThat(latest).isEqualTo(new ReplicatedLog.Following(1, Optional.empty()));
  }

  @Test
  void subscriberIsNotifiedWhenTheDiskFails() {
    assertLeadershipEnds(
        member -> {
          PersistenceTestKit.create(kit.system()).failNextPersisted();
          member.tell(new OpenSession(1, kit.system().ignoreRef()));
        });
  }

  @Test
  void subscriberIsNotifiedWhenTheMemberIsStopped() {
    assertLeadershipEnds(kit::stop);
  }
}
