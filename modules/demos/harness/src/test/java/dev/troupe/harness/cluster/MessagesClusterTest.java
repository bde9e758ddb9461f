package dev.troupe.harness.cluster;

import static dev.troupe.harness.cluster.Clusters.await;
import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import dev.troupe.harness.world.Message;
import dev.troupe.node.NodeMain;
import dev.troupe.simulation.fault.LinkRule;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Random;
import java.util.Set;
import java.util.function.Predicate;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** What two real nodes, each a JVM, note of the messages between them. */
@Tag("cluster")
@Timeout(180)
class MessagesClusterTest {

  private static final Set<String> KINDS =
      Set.of(
          "AskFounder",
          "Founder",
          "PreVote",
          "PreVoteAnswer",
          "RequestVote",
          "Vote",
          "Append",
          "AppendAnswer");

  @TempDir Path folder;

  @Test
  void sendsArePairedWithReceipts() {
    try (ClusterWorld world = open(folder, NodeMain.class, "registers")) {
      world.watchMessages();
      world.start();
      assertThat(await(world, () -> any(world, m -> m.kind().equals("Append") && received(m))))
          .isTrue();
      assertThat(
              await(world, () -> any(world, m -> m.kind().equals("AppendAnswer") && received(m))))
          .isTrue();
      assertThat(world.traffic().messages())
          .allSatisfy(
              message -> {
                assertThat(message.kind()).as("no message of Pekko's own").isIn(KINDS);
                boolean first = message.from().equals("node-1");
                assertThat(message.to()).isEqualTo(first ? "node-2" : "node-1");
                assertThat(message.receivedMicros().orElse(Long.MAX_VALUE))
                    .isGreaterThanOrEqualTo(message.sentMicros());
              });

      world.link("node-1", "node-2", new LinkRule.Stall());
      long stalled = world.traceMicros();
      assertThat(await(world, () -> any(world, m -> isFirst(m, stalled)))).isTrue();
      world.runUntil(() -> false, Duration.ofMillis(500));
      assertThat(any(world, m -> isFirst(m, stalled) && received(m))).isFalse();
      world.link("node-1", "node-2", new LinkRule.Pass());
      assertThat(await(world, () -> any(world, m -> isFirst(m, stalled) && late(m)))).isTrue();

      world.pause("node-2");
      long paused = world.traceMicros();
      assertThat(await(world, () -> any(world, m -> isFirst(m, paused) && !received(m)))).isTrue();
    }
  }

  static ClusterWorld open(Path folder, Class<?> main, String... roles) {
    var spec =
        ClusterSpec.of(folder, main.getName(), NodeSpec.several(2, roles))
            .withHttpPort(28_080)
            .withStartLimit(Clusters.LIMIT)
            .withExtra(
                ConfigFactory.parseString("troupe.replicated-log.voters = [node-1, node-2]"));
    return ClusterWorld.open(spec, System.out::println, new Random());
  }

  private static boolean any(ClusterWorld world, Predicate<Message> some) {
    return world.traffic().messages().stream().anyMatch(some);
  }

  /** Sent by node-1, since then. */
  private static boolean isFirst(Message message, long since) {
    return message.from().equals("node-1") && message.sentMicros() > since;
  }

  private static boolean received(Message message) {
    return message.receivedMicros().isPresent();
  }

  private static boolean late(Message message) {
    return received(message)
        && message.receivedMicros().getAsLong() - message.sentMicros() > 400_000;
  }
}
