package dev.troupe.clusterjournal;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.clusterjournal.FileExchange.Piece;
import dev.troupe.core.Bytes;
import dev.troupe.core.live.LiveNode;
import dev.troupe.core.node.NodeId;
import dev.troupe.core.node.ProtocolKey;
import dev.troupe.core.trace.Trace;
import dev.troupe.log.lsm.LsmTree;
import dev.troupe.log.storage.FileStorage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class FileExchangeTest {

  private static final NodeId HERE = new NodeId("here");
  private static final NodeId THERE = new NodeId("there");

  private static byte[] table(Path folder) throws IOException {
    var value = new byte[2_050_000];
    new Random(1).nextBytes(value);
    try (var tree = new LsmTree(FileStorage.open(folder), () -> (key, any) -> true, key -> key)) {
      tree.put(new byte[1], value);
      return Files.readAllBytes(folder.resolve(tree.freeze(1).write().getFirst()));
    }
  }

  /** Otherwise a transfer of gigabytes might never complete. */
  @Test
  void lostPieceDoesNotRestartTheTransfer(@TempDir Path folder) throws IOException {
    byte[] content = table(folder.resolve("source"));
    var asked = new AtomicInteger();
    Behavior<FileExchange.Message> lossy =
        Behaviors.receiveMessage(
            message -> {
              if (message instanceof FileExchange.Read(var file, long at, var replyTo)
                  && asked.incrementAndGet() % 18 != 0) {
                var bytes =
                    Arrays.copyOfRange(
                        content, (int) at, (int) Math.min(at + 100_000, content.length));
                replyTo.tell(new Piece(file, at, content.length, new Bytes(bytes)));
              }
              return Behaviors.same();
            });
    var kit = ActorTestKit.create();
    try {
      var key = new ProtocolKey<>("files-of-g", FileExchange.Message.class);
      LiveNode.of(THERE, kit.system(), Trace.none()).discovery().announce(key, kit.spawn(lossy));
      var node = LiveNode.of(HERE, kit.system(), Trace.none());
      var storage = FileStorage.open(folder);
      var exchange = kit.spawn(FileExchange.create(node, "g", storage, damage -> {}));
      exchange.tell(new FileExchange.Sources(List.of(THERE)));
      exchange.tell(new FileExchange.Fetch(List.of("a")));
      kit.createTestProbe()
          .awaitAssert(Duration.ofSeconds(20), () -> assertThat(folder.resolve("a")).exists());
      assertThat(Files.readAllBytes(folder.resolve("a"))).isEqualTo(content);
    } finally {
      kit.shutdownTestKit();
    }
  }
}
