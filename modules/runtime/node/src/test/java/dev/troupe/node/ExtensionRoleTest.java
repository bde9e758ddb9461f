package dev.troupe.node;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigValueFactory;
import dev.troupe.consensus.extension.Consensus;
import dev.troupe.consensus.replicatedlog.ReplicatedLog;
import dev.troupe.core.extension.Troupe;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An extension that a role starts keeps what roles have always promised. */
class ExtensionRoleTest {
  @Test
  void nodeThatIsNoInitialVoterRunsMembersOnItsDefaultJournal(@TempDir Path data) {
    var config =
        ConfigFactory.parseString(
                """
        troupe { node-name = later, replicated-log.voters = [first] }
        pekko.persistence.journal.plugin = pekko.persistence.journal.inmem
        pekko.persistence.snapshot-store.plugin = pekko.persistence.no-snapshot-store
        """)
            .withValue("troupe.data-directory", ConfigValueFactory.fromAnyRef(data.toString()));
    var kit = ActorTestKit.create(ConfigFactory.load(config));
    try {
      var node = Troupe.get(kit.system()).node();
      Roles.Starter leader =
          (any, spawner) ->
              spawner.start(
                  it -> Consensus.get(it).runOnLeader("jobs", lease -> Behaviors.empty()));
      var coordination =
          CoordinationRole.STANDARD.prepare(node.id(), kit.system().settings().config());
      kit.spawn(Guardian.create(node, List.of(leader, coordination), (protocol, cause) -> {}));

      var probe = kit.createTestProbe(ReplicatedLog.Reply.class);
      Duration timeout = Duration.ofSeconds(20);
      for (String group : List.of("jobs", "coordination")) {
        var members = node.discovery().peers(ReplicatedLog.key(group));
        probe
            .awaitAssert(timeout, () -> members.find(node.id()).orElseThrow())
            .tell(new ReplicatedLog.GetStatus(0, probe.getRef()));
        probe.expectMessageClass(ReplicatedLog.Status.class, timeout);
      }
      assertThat(data).as("the folder of the embedded journal").isEmptyDirectory();
    } finally {
      kit.shutdownTestKit();
    }
  }
}
