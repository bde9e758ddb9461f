package dev.troupe.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import dev.troupe.core.settings.SettingsException;
import dev.troupe.journal.EventCodec;
import dev.troupe.journal.store.JournalRecord;
import dev.troupe.journal.store.JournalStore;
import dev.troupe.journal.store.Selection;
import dev.troupe.journal.store.StoreSettings;
import dev.troupe.log.storage.FileStorage;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class NodeDataTest {

  @TempDir Path folder;

  private void start(String id) {
    var data = new NodeData(folder);
    Config settings = ConfigFactory.parseString("troupe.node-name = " + id);
    data.check(data.plugins().withFallback(NodeConfig.over(settings)));
  }

  /** It would start empty, because the data is stored under the other node's id. */
  @Test
  void nodeRejectsTheDataOfAnotherNode() {
    start("node-1");
    assertThatThrownBy(() -> start("node-2"))
        .isInstanceOf(SettingsException.class)
        .hasMessageContainingAll("troupe.node-name", "node-2", folder.toString(), "data of node-1");
    start("node-1");
  }

  @Test
  void dataWithoutAnOwnerIsClaimedByTheFirstNode() throws IOException {
    start("node-1");
    Files.delete(folder.resolve("node-id"));
    start("node-2");
    assertThat(folder.resolve("node-id")).hasContent("node-2");
  }

  /** What was written since the last index is indexed by the check, before the journal opens. */
  @Test
  void eventIsFoundByItsTagAfterACrash() throws IOException {
    Path crashed = Files.createDirectories(folder.resolve("journal"));
    try (var before = journal(folder.resolve("before"))) {
      before.write(new JournalRecord.Write("one", 1, List.of(tagged("fruit"))));
      before.commit();
      for (Path file : files(folder.resolve("before"))) {
        Files.copy(file, crashed.resolve(file.getFileName()));
      }
    }
    start("node-1");
    try (var after = journal(crashed)) {
      assertThat(after.page(0, Selection.tagged("fruit"), 10).places()).hasSize(1);
    }
  }

  private static JournalStore journal(Path folder) throws IOException {
    return JournalStore.open(
        FileStorage.open(folder),
        StoreSettings.defaults(),
        EventCodec::tags,
        () -> 0,
        poisoned -> {},
        warning -> {});
  }

  private static List<Path> files(Path folder) throws IOException {
    try (var all = Files.list(folder)) {
      return all.toList();
    }
  }

  /** An event without content, as the journal encodes it. */
  private static byte[] tagged(String tag) {
    return ByteBuffer.allocate(100)
        .put((byte) 1)
        .putInt(0) // no manifest of an adapter
        .putInt(0) // no writer
        .putLong(0)
        .putInt(0) // a serializer
        .putInt(0)
        .putInt(0)
        .put((byte) 0)
        .putInt(1)
        .putInt(tag.length())
        .put(tag.getBytes(StandardCharsets.UTF_8))
        .array();
  }
}
