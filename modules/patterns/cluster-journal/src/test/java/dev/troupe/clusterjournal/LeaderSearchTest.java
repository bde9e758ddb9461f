package dev.troupe.clusterjournal;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import dev.troupe.clusterjournal.client.GroupClient;
import dev.troupe.clusterjournal.protocol.ClusterJournalSettings;
import dev.troupe.clusterjournal.protocol.GroupRequests;
import dev.troupe.clusterjournal.protocol.Journal;
import dev.troupe.clusterjournal.protocol.Journal.Changes;
import dev.troupe.clusterjournal.protocol.Journal.GroupsBegun;
import dev.troupe.clusterjournal.protocol.Journal.ReadGroups;
import dev.troupe.clusterjournal.replica.Placement;
import dev.troupe.clusterjournal.runtime.JournalRuntime;
import dev.troupe.consensus.replicatedlog.ReplicatedLog;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Command;
import dev.troupe.core.Bytes;
import dev.troupe.core.live.LiveNode;
import dev.troupe.core.node.NodeId;
import dev.troupe.core.trace.Trace;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.typed.ActorRef;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Members of a real group of one, and others that are silent. */
@Tag("slow")
class LeaderSearchTest {

  private static final String GROUP = ClusterJournalSettings.group(0);

  private final ActorTestKit kit = ActorTestKit.create(TckConfig.in("search"));

  @AfterEach
  void stop() {
    kit.shutdownTestKit();
  }

  /** Asking four of them in turn would exceed the timeout, and the local one never replies. */
  @Test
  void clientSearchesAllMembersConcurrently() {
    assertThat(JournalRuntime.in(kit.system()).initialGroups())
        .succeedsWithin(Duration.ofSeconds(30));
    var silent =
        Stream.of("a", "b", "c", "d")
            .map(name -> LiveNode.of(new NodeId(name), kit.system(), Trace.none()))
            .toList();
    for (var node : silent) {
      node.discovery().announce(ReplicatedLog.key(GROUP), kit.<Command>createTestProbe().ref());
      var peers = node.discovery().peers(ReplicatedLog.key(GROUP));
      kit.createTestProbe().awaitAssert(() -> peers.find(node.id()).orElseThrow());
    }
    var config =
        ConfigFactory.parseString(
            "troupe.cluster-journal { nodes = [a, b, c, d, only], replication-factor = 5 }");
    var settings = ClusterJournalSettings.from(config.withFallback(ConfigFactory.load()));
    var client =
        kit.spawn(GroupClient.create(silent.getFirst(), settings, new Placement(settings), 0));
    var written = ask(client, GroupClient.Ask.CHANGE, new Changes(List.of()));
    var read = ask(client, GroupRequests.LINEARIZABLE, new ReadGroups());
    assertThat(written).succeedsWithin(Duration.ofSeconds(30));
    assertThat(read).succeedsWithin(Duration.ofSeconds(30)).isEqualTo(new GroupsBegun(2));
  }

  private static CompletableFuture<Object> ask(
      ActorRef<GroupClient.Message> client, long after, Object what) {
    var answer = new CompletableFuture<>();
    client.tell(new GroupClient.Ask(after, () -> new Bytes(Journal.CODEC.bytes(what)), answer));
    return answer;
  }
}
