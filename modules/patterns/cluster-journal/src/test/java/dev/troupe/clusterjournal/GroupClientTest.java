package dev.troupe.clusterjournal;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.clusterjournal.client.GroupClient;
import dev.troupe.clusterjournal.protocol.ClusterJournalSettings;
import dev.troupe.clusterjournal.protocol.Journal;
import dev.troupe.clusterjournal.protocol.Journal.Highest;
import dev.troupe.clusterjournal.replica.Placement;
import dev.troupe.consensus.replicatedlog.ReplicatedLog;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Command;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Read;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Value;
import dev.troupe.core.Bytes;
import dev.troupe.core.live.LiveNode;
import dev.troupe.core.node.NodeId;
import dev.troupe.core.trace.Trace;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.testkit.typed.javadsl.TestProbe;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** An actor that recovers asks one member, which may lag. */
class GroupClientTest {

  private static final long CLAIMED_AT = 7;

  private final ActorTestKit kit = ActorTestKit.create();
  private final TestProbe<Command> member = kit.createTestProbe();
  private final CompletableFuture<Object> answer = new CompletableFuture<>();

  @BeforeEach
  void ask() {
    var node = LiveNode.of(new NodeId("only"), kit.system(), Trace.none());
    node.discovery().announce(ReplicatedLog.key(ClusterJournalSettings.group(0)), member.ref());
    var peers = node.discovery().peers(ReplicatedLog.key(ClusterJournalSettings.group(0)));
    member.awaitAssert(() -> peers.find(node.id()).orElseThrow());
    var settings = ClusterJournalSettings.from(TckConfig.in("client"));
    kit.spawn(GroupClient.create(node, settings, new Placement(settings), 0))
        .tell(new GroupClient.Ask(CLAIMED_AT, () -> Bytes.NONE, answer));
  }

  @AfterEach
  void stop() {
    kit.shutdownTestKit();
  }

  private Read asked() {
    return member.expectMessageClass(Read.class, Duration.ofSeconds(10));
  }

  private static void tell(Read read, long index) {
    read.replyTo()
        .tell(new Value(read.id(), index, new Bytes(Journal.CODEC.bytes(new Highest(index)))));
  }

  @Test
  void lateReplyOfALaggingMemberIsIgnored() {
    Read first = asked();
    tell(first, CLAIMED_AT - 1);
    Read second = asked();
    tell(first, CLAIMED_AT - 2);
    tell(second, CLAIMED_AT);
    assertThat(answer).succeedsWithin(Duration.ofSeconds(10)).isEqualTo(new Highest(CLAIMED_AT));
  }

  @Test
  void refusalOfALaggingMemberIsRetriedLinearizably() {
    Read first = asked();
    first.replyTo().tell(new ReplicatedLog.Refused(first.id(), "no such snapshot", true));
    tell(asked(), CLAIMED_AT);
    assertThat(answer).succeedsWithin(Duration.ofSeconds(10)).isEqualTo(new Highest(CLAIMED_AT));
  }
}
